package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.kind.Item;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import io.trainyard.node.service.Predictor.ReadItem;
import io.trainyard.node.testing.SampleRecords;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses real model files of small networks, stored in memory. */
class PredictionServiceTest {
  private static final Item BLANK = new Item.Values(Collections.nCopies(16, 0), 0);

  private static final DatasetSplit NO_ITEMS = new DatasetSplit(0, List.of());
  private static final DatasetManifest MANIFEST =
      SampleRecords.datasetManifest(
          DatasetManifest.IMAGE_CLASSIFICATION,
          List.of(4, 4),
          3,
          SmallModel.LABELS,
          false,
          NumberFormat.BYTE,
          null,
          NO_ITEMS,
          NO_ITEMS,
          NO_ITEMS,
          null);

  private final List<Chunk> testData = new ArrayList<>();
  private final RunScenario scenario = new RunScenario();
  private final Map<String, byte[]> files = new HashMap<>();
  private final List<String> read = new ArrayList<>();
  private long nanos;

  private final PredictionService predictionService =
      new PredictionService(
          scenario::registry,
          new StoredModelLoader((id, out) -> {
            read.add(id);
            byte[] file = files.get(id);
            if (file != null) {
              out.write(file);
            }
            return file != null;
          }),
          new FakeEncoder().loaded,
          id -> MANIFEST,
          manifest -> testData.stream(),
          Runnable::run,
          () -> nanos += 1_500_000);

  @SuppressWarnings("NullAway.Init")
  private Owner owner;

  @BeforeEach
  void worker() {
    owner = scenario.worker("worker-1");
  }

  @Test
  void trainedModelReturnsTheProbabilitiesOfAllClasses() throws IOException {
    finished("run-a", 1);
    scenario.then(new ModelLabelled("run-a", "production"));

    Prediction first = predictionService.predict("production", BLANK);
    Prediction again = predictionService.predict("run-a", BLANK);

    assertThat(first.runId()).isEqualTo("run-a");
    assertThat(first.stage()).isEqualTo(Stage.FINAL);
    assertThat(first.blobId()).isEqualTo("model-1");
    assertThat(first.iteration()).isEqualTo(10);
    assertThat(first.classes())
        .extracting(ClassProbability::label)
        .containsExactlyInAnyOrder("cat", "dog", "emu");
    assertThat(first.classes().stream().mapToDouble(ClassProbability::probability).sum())
        .isCloseTo(1, org.assertj.core.data.Offset.offset(1e-5));
    assertThat(first.classes())
        .isSortedAccordingTo(
            java.util.Comparator.comparingDouble(ClassProbability::probability).reversed());
    assertThat(first.milliseconds()).isEqualTo(1.5);
    assertThat(List.of(first.loaded(), again.loaded())).isEqualTo(List.of(false, true));
    assertThat(again.classes()).isEqualTo(first.classes());
    assertThat(read).containsExactly("model-1");
  }

  @Test
  void aLabelOnlyReferenceNeverMeansARun() throws IOException {
    finished("production", 1);
    finished("run-b", 2);
    String reference = ModelResolver.LABEL_ONLY + "production";
    assertRefused(reference, BLANK, ErrorCode.MODEL_NOT_FOUND, "No model has the label");

    scenario.then(new ModelLabelled("run-b", "production"));

    assertThat(predictionService.predict(reference, BLANK).runId()).isEqualTo("run-b");
  }

  @Test
  void runThatStillTrainsUsesItsNewestCheckpoint() {
    scenario.running("run-a", owner);
    assertRefused("run-a", BLANK, ErrorCode.MODEL_NOT_FOUND, "has no checkpoint yet");
    scenario.then(
        new CheckpointSaved(
            "run-a", 1, owner, new Checkpoint("save-1", 9, 1, 7, null, null, null)));
    scenario.then(
        new CheckpointSaved(
            "run-a", 1, owner, new Checkpoint("save-2", 9, 2, 14, null, null, null)));

    assertRefused("run-a", BLANK, ErrorCode.MODEL_NOT_FOUND, "does not exist any more");
    // Loaded twice, because a newer checkpoint may have replaced it.
    assertThat(read).containsExactly("save-2", "save-2");
  }

  @Test
  void onlyTheMostRecentlyUsedModelsStayLoaded() throws IOException {
    for (int i = 1; i <= ModelCache.MAX_MODELS + 1; i++) {
      finished("run-" + i + "-", i);
      predictionService.predict("run-" + i + "-", BLANK);
    }

    assertThat(predictionService.predict("run-2-", BLANK).loaded()).isTrue();
    assertThat(predictionService.predict("run-1-", BLANK).loaded()).isFalse();
    assertThat(predictionService.predict("run-2-", BLANK).loaded()).isTrue();
  }

  @Test
  void picturesAreConvertedToItems() throws IOException {
    finished("run-a", 1);

    Prediction prediction = predictionService.predict("run-a", picture(40, 40));

    assertThat(Objects.requireNonNull(prediction.picture()).width()).isEqualTo(40);
    assertRefused(
        "run-a",
        Item.Picture.of(new byte[] {1, 2, 3}, Invert.AUTO, Fit.AUTO),
        ErrorCode.INVALID_ITEM,
        "is not a PNG, JPEG");
  }

  @Test
  void oneAndFiveThreadsGiveTheSamePredictionsForPictures() throws IOException {
    finished("run-a", 1);
    List<ReadItem> items = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      Item broken = Item.Picture.of(new byte[3], Invert.AUTO, Fit.AUTO);
      Item item = i % 100 == 7 ? broken : picture(i % 40 * 9 + 1, 5);
      items.add(new ReadItem("p" + i, 500_000, () -> item));
    }

    List<ItemPrediction> predictions = onThreads(5, items);

    assertThat(predictions).hasSize(300).isEqualTo(onThreads(1, items));
    assertThat(predictions)
        .filteredOn(prediction -> prediction.error() != null)
        .containsExactly(predictions.get(7), predictions.get(107), predictions.get(207));
  }

  private List<ItemPrediction> onThreads(int threads, List<ReadItem> items) throws IOException {
    List<ItemPrediction> predictions = new ArrayList<>();
    PredictionReceiver receiver =
        new PredictionReceiver() {
          @Override
          public void begin(List<String> columns, LabelType label) {}

          @Override
          public void add(List<String> cells, ItemPrediction prediction) {
            predictions.add(prediction);
          }
        };
    Queue<ReadItem> rest = new ArrayDeque<>(items);
    Items listed = new Items.Listed(Item.Picture.class, () -> Optional.ofNullable(rest.poll()));
    ComputeThreads before = new ComputeThreads(threads).install();
    try {
      predictionService.predictAll("run-a", listed, 3, receiver);
      return predictions;
    } finally {
      before.install().close();
    }
  }

  @Test
  void itemOfTheWrongSizeIsRefused() throws IOException {
    finished("run-a", 1);

    assertRefused(
        "run-a", new Item.Values(List.of(1, 2, 3), 0), ErrorCode.INVALID_ITEM, "4x4", "not 3");
  }

  @ParameterizedTest
  @CsvSource({
    "256, item[0] is 256; it must be from 0 to 255.",
    "-1, item[0] is -1; it must be from 0 to 255.",
    "99999999999, item[0] is 99999999999; it must be from 0 to 255.",
    "0.5, item must contain only whole numbers from 0 to 255.",
    "'\"1\"', item must contain only whole numbers from 0 to 255.",
    "null, item must contain only whole numbers from 0 to 255.",
  })
  void numbersOfAPictureAreCheckedBeforeTheirCount(String number, String sentence)
      throws IOException {
    finished("run-a", 1);
    byte[] json = ("{\"item\":[" + number + "]}").getBytes(StandardCharsets.UTF_8);
    Item item = Item.of(Json.readStrict(json, ItemRequest.class));

    assertRefused("run-a", item, ErrorCode.INVALID_REQUEST, sentence);
  }

  @Test
  void rowIsRefusedByAModelOfPictures() throws IOException {
    finished("run-a", 1);

    assertRefused(
        "run-a", new Item.Row(Map.of("age", 22)), ErrorCode.INVALID_ITEM, "trained on pictures");
  }

  @Test
  void modelThatIsTooLargeIsNotRead() {
    scenario.running("run-a", owner);
    long bytes = StoredModelLoader.MAX_BYTES + 1;
    scenario.then(
        new CheckpointSaved("run-a", 1, owner, new Checkpoint("s", bytes, 1, 7, null, null, null)));

    assertRefused("run-a", BLANK, ErrorCode.MODEL_TOO_LARGE, "32000000 parameters");
    assertThat(read).isEmpty();
  }

  private void assertRefused(String model, Item item, ErrorCode code, String... texts) {
    assertThatThrownBy(() -> predictionService.predict(model, item))
        .isInstanceOfSatisfying(TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContainingAll(texts);
  }

  @Test
  void findsEachTestItemUnderItsClassAndTheAnswerOfTheModel() throws IOException {
    finished("run-a", 1);
    testData.add(chunk(0, 1, 1, 2));
    testData.add(chunk(1, 0, 1));

    int found = 0;
    for (int predicted = 0; predicted < 3; predicted++) {
      SampleList items = predictionService.testItems("run-a", 1, predicted);
      assertThat(items.positions())
          .hasSameSizeAs(items.samples())
          .isSorted()
          .doesNotHaveDuplicates();
      assertThat(items.samples()).allMatch(item -> item.label().equals("dog"));
      found += items.samples().size();
    }

    assertThat(found).isEqualTo(4);
  }

  /** A chunk with one picture of 4 x 4 pixels for each label. */
  private static Chunk chunk(int... labels) {
    ByteBuffer raw = ByteBuffer.allocate(labels.length * 18);
    for (int i = 0; i < labels.length; i++) {
      raw.putShort((short) labels[i]);
      for (int pixel = 0; pixel < 16; pixel++) {
        raw.put((byte) (pixel * (i + 3) * 7));
      }
    }
    return ChunkCodec.of(
            new ItemShape(List.of(4, 4)),
            NumberFormat.BYTE,
            TextSlots.NONE,
            new LabelCodec.ClassIndex(3))
        .unpack(raw.array());
  }

  private void finished(String run, long seed) throws IOException {
    finished(run, seed, SmallModel.file(seed));
  }

  private void finished(String run, long seed, byte[] file) {
    files.put("model-" + seed, file);
    scenario
        .running(run, owner)
        .then(new Succeeded(run, 1, owner, SmallModel.result("model-" + seed, file.length)));
  }

  private static Item picture(int width, int height) throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_BYTE_GRAY), "png", png);
    return Item.Picture.of(png.toByteArray(), Invert.AUTO, Fit.AUTO);
  }
}
