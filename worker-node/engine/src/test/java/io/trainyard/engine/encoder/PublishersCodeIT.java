package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.TemporaryFolder;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.tuning.TunableEncoder;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Holds the encoders against those of the publishers' Python code. With {@code -Dtest.timed=true},
 * both sides warm up first, and their speeds are printed.
 */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PublishersCodeIT {
  private static final Path SCRIPTS = Path.of("../../infra/benchmarks");
  private static final boolean TIMED = Boolean.getBoolean("test.timed");
  private static final WeightsSource WEIGHTS = new PublishedWeights();

  /** Python takes longer to import PyTorch than to answer. */
  private static final Map<String, ReferenceScript> RUNNING = new HashMap<>();

  @TempDir Path folder;

  @AfterAll
  static void stopScripts() {
    RUNNING.values().forEach(ReferenceScript::close);
    RUNNING.clear();
  }

  @ParameterizedTest
  @CsvSource({
    "DINOV2_SMALL, 224, 224, 3, 224, 224",
    "DINOV2_SMALL, 43, 64, 1, 154, 224",
    "RESNET18, 224, 224, 3, 224, 224",
    "RESNET18, 400, 300, 3, 224, 168"
  })
  void picturesGetThePublishersEmbeddings(
      Encoder encoder, int rows, int columns, int channels, int seenRows, int seenColumns)
      throws Exception {
    ItemShape shape = ItemShape.of(rows, columns, channels);
    List<ItemContent> items = new ArrayList<>();
    List<String> files = new ArrayList<>();
    for (int seed = 0; seed < 8; seed++) {
      items.add(SampleItems.pictureItem(shape, seed));
      files.add(png(shape, seed));
    }

    compare(
        encoder,
        new PictureEmbedding(encoder, shape),
        items,
        Map.of("pictures", files, "rows", seenRows, "columns", seenColumns));
  }

  @ParameterizedTest
  @EnumSource(names = {"MINILM", "MULTILINGUAL_MINILM"})
  void textsGetThePublishersEmbeddings(Encoder encoder) throws Exception {
    String sentences = (SampleItems.TEXTS.get(0) + " ").repeat(3);
    List<String> texts = new ArrayList<>(SampleItems.TEXTS);
    // The long text gets a batch of its own in Python, so that its padding does not slow that down.
    while (texts.size() < 65) {
      texts.add(sentences.substring(0, 2 * texts.size()).strip());
    }

    compare(
        encoder,
        new TextEmbedding(Optional.of(encoder), SampleItems.table(1)),
        texts.stream().map(SampleItems::row).toList(),
        Map.of("texts", texts));
  }

  @Test
  void clipsGetThePublishersEmbeddings() throws Exception {
    int samples = 5 * SoundPreparation.RATE;
    List<Integer> lengths = List.of(samples, samples - 1, 33_333, 16_000, 4_801, 320);
    List<float[]> clips =
        IntStream.range(0, lengths.size())
            .mapToObj(seed -> SampleItems.clip(lengths.get(seed), samples, seed))
            .toList();

    compare(
        Encoder.WHISPER_TINY,
        new SoundEmbedding(Optional.of(Encoder.WHISPER_TINY), samples),
        clips.stream().map(ItemContent::of).toList(),
        Map.of("clips", clips));
  }

  @Test
  void seriesGetThePublishersMedians() throws Exception {
    List<ChronosTokens> groups =
        List.of(
            SampleGroups.of(1, 100, 14, 0, 0),
            SampleGroups.of(2, 100, 14, 0, 0),
            SampleGroups.of(3, 5, 1, 0, 0),
            SampleGroups.of(4, 200, 24, 2, 1),
            SampleGroups.withGaps(SampleGroups.of(5, 150, 20, 1, 1)),
            SampleGroups.withGaps(SampleGroups.of(6, 1000, 48, 0, 0)),
            SampleGroups.of(7, 2000, 1000, 0, 0));
    JsonNode reference =
        reference("chronos_medians.py", Encoder.CHRONOS_2, Map.of("groups", groups));

    try (Chronos chronos = Chronos.open(Encoder.CHRONOS_2, WEIGHTS)) {
      List<double[]> own = chronos.forecast(groups);
      for (int i = 0; i < groups.size(); i++) {
        double[] theirs =
            reference.get("medians").get(i).valueStream().mapToDouble(JsonNode::asDouble).toArray();
        // The series vary by about 10.
        assertThat(own.get(i)).as("group " + i).containsExactly(theirs, within(1e-3));
      }
      if (TIMED) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        groups.forEach(group -> chronos.forecast(List.of(group)));
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
        System.out.printf(
            "chronos-2: %.2f s, PyTorch %.2f s%n",
            nanos / 1e9, reference.get("seconds").asDouble());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"MINILM, 2", "MULTILINGUAL_MINILM, 1"})
  @Tag("release")
  void textsGetPyTorchsGradients(Encoder encoder, int columns) throws Exception {
    List<List<String>> texts =
        IntStream.range(0, columns)
            .mapToObj(column -> SampleItems.TEXTS.subList(3 * column, 3 * column + 4))
            .toList();
    List<ItemContent> items =
        IntStream.range(0, 4)
            .mapToObj(row ->
                new ItemContent(
                    Arrays.copyOf(new float[] {row}, columns),
                    texts.stream().map(column -> column.get(row)).toList()))
            .toList();
    compareGradients(
        new TextEmbedding(Optional.of(encoder), SampleItems.table(columns)),
        items,
        texts,
        List.of());
  }

  @Test
  @Tag("release")
  void aRowThatIsTooLongForOnePassGetsPyTorchsGradients() throws Exception {
    List<String> texts = List.of("a good day ".repeat(80), "the bad night ".repeat(70));
    compareGradients(
        new TextEmbedding(Optional.of(Encoder.MINILM), SampleItems.table(2)),
        List.of(new ItemContent(new float[2], texts)),
        texts.stream().map(List::of).toList(),
        List.of());
  }

  @Test
  @Tag("release")
  void picturesGetPyTorchsGradients() throws Exception {
    ItemShape shape = ItemShape.of(56, 224, 3);
    compareGradients(
        new PictureEmbedding(Encoder.DINOV2_SMALL, shape),
        List.of(SampleItems.pictureItem(shape, 0), SampleItems.pictureItem(shape, 1)),
        List.of(List.of(png(shape, 0), png(shape, 1))),
        List.of(56, 224));
  }

  private void compareGradients(
      Embedding whole, List<ItemContent> items, List<List<String>> columns, List<Integer> sides)
      throws Exception {
    SplitEncoder split = SplitEncoder.of(whole).orElseThrow();
    int[] all = IntStream.range(0, items.size()).toArray();
    try (TunableEncoder own =
        new TunableEncoder(
            split, List.of(8, 3), WEIGHTS, items::get, new TemporaryFolder(folder, 0))) {
      FloatBuffer values = FloatBuffer.allocate(Parameter.sizeOf(own.parameters()));
      new Random(1)
          .doubles(values.capacity(), -0.03, 0.03)
          .forEach(value -> values.put((float) value));
      own.setParameters(values.array());
      own.evaluate(all);
      List<float[]> numbers =
          IntStream.of(all)
              .mapToObj(
                  item -> Arrays.copyOf(own.features(item), whole.size() - 384 * columns.size()))
              .toList();
      JsonNode theirs =
          reference(
              "lora.py",
              split.encoder(),
              Map.of(
                  "items",
                  columns,
                  "sides",
                  sides,
                  "numbers",
                  numbers,
                  "units",
                  List.of(whole.size(), 8, 3),
                  "parameters",
                  values.array()));

      assertClose(
          own.parameters(),
          own.gradient(all, (outputs, item) -> {}, outputs -> {}),
          theirs.get("gradient"));
      int size = Parameter.sizeOf(LoraAdapters.parametersOf(split.encoder()));
      LoraAdapters adapters =
          new LoraAdapters(
              split.encoder(), FloatArray.of(values.array()).slice(values.capacity() - size, size));
      try (Embedder merged = new AdaptedEmbedding(whole, adapters).open(WEIGHTS)) {
        float[] served = merged.embed(items.subList(0, 1))[0];
        IntStream.range(0, served.length).filter(split::ignores).forEach(at -> served[at] = 0);
        assertThat(served)
            .as("with merged adapters")
            .containsExactly(own.features(0), within(1e-3f));
      }
    }
  }

  private static void assertClose(List<Parameter> parameters, float[] own, JsonNode theirs) {
    assertThat(theirs.size()).isEqualTo(own.length);
    int at = 0;
    for (Parameter parameter : parameters) {
      double errors = 0;
      double squares = 0;
      for (int end = at + parameter.size(); at < end; at++) {
        errors += Math.pow(own[at] - theirs.get(at).asDouble(), 2);
        squares += Math.pow(theirs.get(at).asDouble(), 2);
      }
      assertThat(Math.sqrt(errors / squares)).as(parameter.name()).isBetween(0.0, 1e-3);
    }
  }

  private void compare(
      Encoder encoder, Embedding step, List<ItemContent> items, Map<String, Object> inputs)
      throws Exception {
    JsonNode reference = reference("embeddings.py", encoder, inputs);
    try (Embedder embedder = step.open(WEIGHTS)) {
      // Even without timing, the compared embeddings are those of an embedder that has been used.
      embedder.embed(TIMED ? items : items.subList(0, 1));
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      float[][] own = embedder.embed(items);
      long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
      double least =
          IntStream.range(0, own.length)
              .mapToDouble(i -> cosine(own[i], reference.get("embeddings").get(i)))
              .min()
              .orElseThrow();
      if (TIMED) {
        System.out.printf(
            "%s: cosine %.6f or more; %.1f ms an item, PyTorch %.1f ms%n",
            step.id(),
            least,
            nanos / 1e6 / own.length,
            reference.get("seconds").asDouble() * 1e3 / own.length);
      }
      assertThat(least).isGreaterThanOrEqualTo(0.999);
    }
  }

  /** The embedding is the end of an item's numbers. */
  private static double cosine(float[] numbers, JsonNode reference) {
    double product = 0;
    double ownSquares = 0;
    double referenceSquares = 0;
    for (int i = 0; i < reference.size(); i++) {
      double own = numbers[numbers.length - reference.size() + i];
      double other = reference.get(i).asDouble();
      product += own * other;
      ownSquares += own * own;
      referenceSquares += other * other;
    }
    return product / Math.sqrt(ownSquares * referenceSquares);
  }

  private JsonNode reference(String script, Encoder encoder, Map<String, Object> inputs)
      throws Exception {
    String python = PublishedWeights.python();
    List<String> files = new ArrayList<>();
    for (WeightsFile file : encoder.files()) {
      files.add(WEIGHTS.path(file).toString());
    }
    Map<String, Object> request = new HashMap<>(inputs);
    request.putAll(Map.of("encoder", encoder.key(), "files", files, "warm", TIMED));
    if (!RUNNING.containsKey(script)) {
      RUNNING.put(script, new ReferenceScript(python, SCRIPTS.resolve(script)));
    }
    return RUNNING.get(script).ask(request);
  }

  private String png(ItemShape shape, int seed) throws IOException {
    int type =
        shape.pictureChannels() == 1 ? BufferedImage.TYPE_BYTE_GRAY : BufferedImage.TYPE_3BYTE_BGR;
    BufferedImage picture = new BufferedImage(shape.length(1), shape.length(0), type);
    picture
        .getRaster()
        .setDataElements(0, 0, shape.length(1), shape.length(0), SampleItems.picture(shape, seed));
    File file = folder.resolve(seed + ".png").toFile();
    ImageIO.write(picture, "png", file);
    return file.toString();
  }
}
