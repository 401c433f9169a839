package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.kind.Item;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.node.run.RunScenario;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Trains small networks on items in which a planted cue decides the class. */
class ExplainerTest {
  private static final int SIDE = 20;
  private static final int PATCH = 5;
  private static final int WHOLE = Integer.MAX_VALUE;
  private static final List<String> LABELS = List.of("no", "yes");
  private static final List<String> FILLERS =
      List.of("the", "film", "hotel", "was", "today", "really", "and", "trip", "we", "thought");
  private static final TablePreparation REVIEWS =
      new TablePreparation(
          List.of(),
          List.of("review", "mood"),
          true,
          "mood",
          null,
          List.of(new TextColumn("review", "a film", true, 4096, 40)),
          null,
          null,
          null);

  private final Random random = new Random(5);
  private final FakeEncoder encoder = new FakeEncoder();

  @AfterEach
  void stop() {
    encoder.thread.shutdownNow();
  }

  @Test
  void findsAPatchInACornerOnlyAfterTheNetworkHasLearnedIt() throws IOException {
    ModelProvenance cnn =
        provenance(
            ModelType.CNN,
            List.of(SIDE, SIDE, 3),
            Map.of("filters", List.of(8), "units", List.of(16)),
            null);

    int trained =
        foundPatches(
            serve(train(cnn, 80, label -> ItemContent.of(picture(label, random.nextInt(4))))));
    int untrained = foundPatches(serve(train(cnn, 0, label -> ItemContent.of(picture(label, 0)))));

    assertThat(trained).isGreaterThanOrEqualTo(9);
    assertThat(untrained).isLessThanOrEqualTo(3);
  }

  /** Counts the pictures of ten whose map shows its strongest cell on the patch. */
  private int foundPatches(PredictionService service) throws IOException {
    int found = 0;
    for (int i = 0; i < 10; i++) {
      int corner = i / 2 % 4;
      Explanation explanation =
          service.explain("run", values(picture(i % 2, corner)), LABELS.get(i % 2), WHOLE);
      List<Double> cells =
          Objects.requireNonNull(explanation.picture()).effects().stream()
              .flatMap(List::stream)
              .toList();
      int peak = cells.indexOf(Collections.max(cells));
      found +=
          !explanation.flat() && inPatch(corner, peak / 16 * SIDE / 16, peak % 16 * SIDE / 16)
              ? 1
              : 0;
    }
    return found;
  }

  @Test
  void findsAPlantedWord() throws IOException {
    ModelProvenance mlp =
        provenance(ModelType.MLP, List.of(1), Map.of("units", List.of(16)), REVIEWS);
    PredictionService service =
        serve(train(mlp, 60, label -> new ItemContent(new float[1], List.of(review(label)))));
    Item row = new Item.Row(Map.of("review", "we thought the trip was superb and the hotel"));

    Explanation explanation = service.explain("run", row, null, WHOLE);
    Explanation opposite = service.explain("run", row, "no", WHOLE);

    List<Explanation.Word> words = explanation.texts().get(0).words();
    assertThat(explanation.label()).isEqualTo("yes");
    assertThat(explanation.flat()).isFalse();
    assertThat(explanation.value())
        .isEqualTo(service.predict("run", row).classes().get(0).probability(), within(1e-6));
    assertThat(explanation.valueWithout()).isLessThan(explanation.value());
    assertThat(Collections.max(words, Comparator.comparingDouble(Explanation.Word::effect)).text())
        .isEqualTo("superb ");
    assertThat(opposite.texts().get(0).words().get(5).effect())
        .isEqualTo(-words.get(5).effect(), within(0.002));
    assertThatThrownBy(() -> service.explain("run", row, "maybe", WHOLE))
        .hasMessageContaining("no class or tag");
    assertThat(service.explain("run", new Item.Row(Map.of("review", "")), null, WHOLE).flat())
        .isTrue();
  }

  @Test
  void aPlainPictureHasAFlatMapOnTheModelsInput() throws IOException {
    Explanation explanation =
        serve(SmallModel.file(1))
            .explain("run", new Item.Values(Collections.nCopies(16, 200), 0), null, WHOLE);

    byte[] png = Base64.getDecoder().decode(Objects.requireNonNull(explanation.picture()).png());
    assertThat(explanation.flat()).isTrue();
    assertThat(ImageIO.read(new ByteArrayInputStream(png)).getRGB(3, 3) & 0xFFFFFF)
        .isEqualTo(0xC8C8C8);
  }

  @Test
  void theStepsOfAnEncoderAreFewAndRepeatNoWork() throws IOException {
    PredictionService service = serve(SmallModel.head(), encoder.loaded);
    Item item =
        new Item.Values(IntStream.range(0, 16).<Object>mapToObj(i -> 255 - 16 * i).toList(), 0);

    Explanation first = service.explain("run", item, null, 1);
    int ofFirstStep = encodedItems();
    Explanation last = service.explain("run", item, null, first.steps());

    assertThat(ofFirstStep).isEqualTo(1 + 6);
    assertThat(encodedItems()).isEqualTo(1 + 41);
    assertThat(service.explain("run", item, null, 1)).isEqualTo(first);
    assertThat(serve(SmallModel.head(), encoder.loaded).explain("run", item, null, WHOLE))
        .isEqualTo(last);
    assertThat(service.filters("run").layers()).isEmpty();
  }

  private int encodedItems() {
    return encoder.batches.stream().mapToInt(Integer::intValue).sum();
  }

  @Test
  void refusesARowWithoutTexts() throws IOException {
    TablePreparation table =
        new TablePreparation(
            List.of(
                new InputColumn.CategoryInput(
                    "sex", List.of("f", "m"), "m", List.of(), "m", List.of(), null)),
            List.of("sex", "pet"),
            true,
            "pet",
            null,
            List.of(),
            null,
            null,
            null);
    PredictionService service = serve(SmallModel.file(1, List.of(2), table));

    assertThatThrownBy(() -> service.explain("run", new Item.Row(Map.of("sex", "f")), null, WHOLE))
        .hasMessageContaining("Only models of pictures or texts");
  }

  @Test
  void aFilterAppliedToThePictureGivesTheActivationOfItsChannel() throws IOException {
    ModelProvenance cnn =
        provenance(
            ModelType.CNN,
            List.of(SIDE, SIDE, 3),
            Map.of("filters", List.of(20), "units", List.of(16)),
            null);
    PredictionService service = serve(train(cnn, 0, label -> ItemContent.of(picture(label, 0))));
    float[] picture = picture(1, 0);

    LayerImages.Layer filters = service.filters("run").layers().get(0);
    List<LayerImages.Layer> layers = service.activations("run", values(picture)).layers();

    assertThat(filters.shape()).containsExactly(20, 3, 3, 3);
    assertThat(layers)
        .extracting(LayerImages.Layer::name)
        .startsWith("conv1", "relu1")
        .endsWith("output");
    assertThat(layers.get(0).shape()).containsExactly(16, 18, 18, 1);
    assertThat(layers.get(0).total()).isEqualTo(20);
    // The window of row 1 and column 3 lies across the edge of the patch. The biases are still 0.
    double[] weights = filters.values();
    double sum =
        IntStream.range(0, 27)
            .mapToDouble(i -> weights[2 * 27 + i] * picture[((1 + i / 9) * SIDE + 3) * 3 + i % 9])
            .sum();
    assertThat(layers.get(0).values()[(2 * 18 + 1) * 18 + 3]).isEqualTo(sum, within(0.03));
  }

  /** Returns grey noise with a red or blue patch. */
  private float[] picture(int label, int corner) {
    float[] pixels = new float[SIDE * SIDE * 3];
    for (int i = 0; i < pixels.length; i++) {
      boolean patch = inPatch(corner, i / 3 / SIDE, i / 3 % SIDE);
      pixels[i] = patch ? (i % 3 == 2 * label ? 0.8f : 0.2f) : 0.2f + 0.6f * random.nextFloat();
    }
    return pixels;
  }

  private static boolean inPatch(int corner, int row, int column) {
    return (corner < 2 ? row : SIDE - 1 - row) < PATCH
        && (corner % 2 == 0 ? column : SIDE - 1 - column) < PATCH;
  }

  private String review(int label) {
    List<String> words =
        new ArrayList<>(random.ints(8, 0, FILLERS.size()).mapToObj(FILLERS::get).toList());
    words.add(random.nextInt(8), label == 1 ? "superb" : "dreadful");
    return String.join(" ", words);
  }

  private static Item values(float[] pixels) {
    return new Item.Values(
        IntStream.range(0, pixels.length)
            .<Object>mapToObj(i -> Math.round(255 * pixels[i]))
            .toList(),
        0);
  }

  private static ModelProvenance provenance(
      ModelType type,
      List<Integer> shape,
      Map<String, Object> layers,
      @Nullable Preparation preparation) {
    return ModelProvenance.untrained(
        type,
        "d".repeat(64),
        false,
        shape,
        LABELS,
        new Hyperparameters(1, 16, 0.005, 3, layers),
        preparation);
  }

  private static byte[] train(ModelProvenance model, int steps, IntFunction<ItemContent> itemOf)
      throws IOException {
    Network network = Network.initialise(model.layout(), model.hyperparameters());
    for (int step = 0; step < steps; step++) {
      Batch batch = network.newBatch(16);
      for (int i = 0; i < 16; i++) {
        batch.add(input(model, itemOf.apply(i % 2)));
        batch.labels()[i] = i % 2;
      }
      network.trainStep(batch);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ModelFile.write(new TrainedModel(List.of(network), model), file);
    return file.toByteArray();
  }

  private static float[] input(ModelProvenance model, ItemContent item) throws IOException {
    if (item.texts().isEmpty()) {
      return item.numbers();
    }
    try (Embedder words = withoutWeights(model.embedding().orElseThrow())) {
      return words.embed(List.of(item))[0];
    }
  }

  private static Embedder withoutWeights(Embedding words) throws IOException {
    return words.open(file -> {
      throw new IOException("hashed words need no weights");
    });
  }

  private PredictionService serve(byte[] model) {
    return serve(
        model,
        new LoadedEncoder(
            ExplainerTest::withoutWeights,
            any -> {
              throw new IOException("no forecast is made");
            },
            encoder.thread));
  }

  private static PredictionService serve(byte[] model, LoadedEncoder encoder) {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("worker-1");
    scenario
        .running("run", owner)
        .then(
            new JournalEvent.Succeeded("run", 1, owner, SmallModel.result("model", model.length)));
    StoredModelLoader loader =
        new StoredModelLoader((id, out) -> {
          out.write(model);
          return true;
        });
    return new PredictionService(
        scenario::registry,
        loader,
        encoder,
        id -> {
          throw new IllegalStateException("no dataset is needed");
        },
        manifest -> Stream.empty(),
        Runnable::run,
        () -> 0);
  }
}
