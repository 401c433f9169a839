package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.model.Threshold;
import io.trainyard.data.kind.Item;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.novelty.ColumnRanges;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Predictions for rows of tables, with the network of a small stored model. */
class TablePredictionTest {
  private static final TablePreparation PASSENGERS =
      new TablePreparation(
          List.of(
              new CategoryInput(
                  "sex", List.of("female", "male"), "male", List.of(), "male", List.of(), null),
              new NumberInput(
                  "age",
                  NumericColumnFormat.DECIMAL_POINT,
                  28,
                  30,
                  10,
                  List.of(),
                  "22",
                  List.of(),
                  null)),
          List.of("name", "sex", "age", "pet"),
          true,
          "pet",
          null,
          List.of(),
          null,
          null,
          null);

  private static final String FAULTY_ROWS =
      "name,age,sex,pet\nA,22,male,\nB,5000,male,\nC,1e39,male,\nD,22,,\n";

  @TempDir Path folder;

  private final RunScenario scenario = new RunScenario();
  private byte[] file = new byte[0];
  private boolean datasetRemoved;

  private final PredictionService predictionService =
      new PredictionService(
          scenario::registry,
          new StoredModelLoader((id, out) -> {
            out.write(file);
            return true;
          }),
          new FakeEncoder().loaded,
          this::manifestOfReleasedVersion,
          manifest -> Stream.empty(),
          Runnable::run,
          () -> 0);

  private DatasetManifest manifestOfReleasedVersion(String id) {
    if (datasetRemoved) {
      throw new TrainyardException(ErrorCode.DATASET_NOT_FOUND, "It is no longer stored.");
    }
    DatasetSplit split = new DatasetSplit(0, List.of());
    return new DatasetManifest(
        DatasetManifest.TABULAR_CLASSIFICATION,
        List.of(2),
        3,
        SmallModel.LABELS,
        false,
        NumberFormat.FLOAT,
        List.of(new Feature("length", 5, 2), new Feature("width", 1, 0.5)),
        split,
        split,
        split,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private void store(int itemSize, @Nullable Preparation preparation) throws IOException {
    store(SmallModel.file(7, List.of(itemSize), preparation));
  }

  private void store(byte[] model) {
    file = model;
    var owner = scenario.worker("worker-1");
    scenario
        .running("run-a", owner)
        .then(new Succeeded("run-a", 1, owner, SmallModel.result("model-7", file.length)));
  }

  @Test
  void rowGivesTheNetworkTheNumbersOfItsTraining() throws IOException {
    store(3, PASSENGERS);

    List<ClassProbability> byName = classes(new Item.Row(Map.of("age", 22, "sex", "female")));

    assertThat(byName).isEqualTo(classes(new Item.Values(Arrays.asList("female", "22"), 0)));
    assertThat(byName).isNotEqualTo(classes(new Item.Row(Map.of("age", 22, "sex", "male"))));
    assertThat(byName).isEqualTo(expected(1, 0, -0.8f));
    assertThat(classes(new Item.Row(Map.of("sex", "male")))).isEqualTo(expected(0, 1, -0.2f));
  }

  @Test
  void inputsAreThePreparationOfTheModelWithInventedExamples() throws IOException {
    store(3, PASSENGERS);

    assertThat(predictionService.inputs("run-a").preparation())
        .isEqualTo(InventedExamples.of(PASSENGERS))
        .isNotEqualTo(PASSENGERS);
    assertThat(predictionService.inputs("run-a").labels()).isEqualTo(SmallModel.LABELS);
  }

  @Test
  void wrongNumberOfValuesOrAPictureIsAnsweredWithTheColumns() throws IOException {
    store(3, PASSENGERS);

    assertThatThrownBy(() -> classes(new Item.Values(List.of(1, 2, 3), 0)))
        .hasMessageContaining("its 2 columns, not 3: sex, age.");
    assertThatThrownBy(() -> classes(Item.Picture.of(new byte[1], Invert.AUTO, Fit.AUTO)))
        .hasMessageContaining("Send a row with these columns: sex, age.");
  }

  @Test
  void modelOfTheReleasedVersionUsesTheManifestOfItsDataset() throws IOException {
    store(2, null);

    assertThat(classes(new Item.Values(List.of(7, 0.5), 0))).isEqualTo(expected(1, -1));
  }

  @Test
  void modelOfTheReleasedVersionNeedsItsDataset() throws IOException {
    store(2, null);
    datasetRemoved = true;

    assertThatThrownBy(() -> classes(new Item.Values(List.of(7, 0.5), 0)))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.DATASET_NOT_FOUND))
        .hasMessageContaining("with the dataset, which was removed");
  }

  @Test
  void rowsOfATableAreClassifiedInBatchesLikeSingleOnes() throws IOException {
    store(3, PASSENGERS);
    StringBuilder table = new StringBuilder("name,age,sex,pet\n");
    for (int i = 0; i < 600; i++) {
      table.append("n" + i + "," + i % 90 + "," + (i % 2 == 0 ? "male" : "female") + ",cat\n");
    }
    List<ItemPrediction> predictions = new ArrayList<>();

    PredictionList summary = classifyTable(table.toString(), predictions);

    assertThat(predictions).hasSize(600);
    assertThat(predictions.get(599).item()).isEqualTo("600");
    for (int i : new int[] {0, 255, 256, 599}) {
      ClassProbability single =
          classes(new Item.Row(Map.of("age", i % 90, "sex", i % 2 == 0 ? "male" : "female")))
              .get(0);
      assertThat(predictions.get(i).classes().get(0).label()).isEqualTo(single.label());
      assertThat(predictions.get(i).classes().get(0).probability())
          .isCloseTo(single.probability(), org.assertj.core.data.Offset.offset(1e-5));
    }
    long cats = predictions.stream().filter(p -> p.classes().get(0).label().equals("cat")).count();
    assertThat(summary.notes())
        .containsExactly(cats + " of 600 predictions agree with the column pet.");
  }

  @Test
  void everyRowGetsANumberWithItsRange() throws IOException {
    NumberLabel price =
        new NumberLabel(
            20, new NumberLabel.Levels(0, 99, 20, 9), new NumberLabel.Targets(0, 99, null, 30, 10));
    store(
        3,
        new TablePreparation(
            PASSENGERS.inputs(),
            PASSENGERS.columns(),
            true,
            "pet",
            ",",
            List.of(),
            price,
            null,
            null));
    List<ItemPrediction> predictions = new ArrayList<>();

    PredictionList summary =
        classifyTable(
            "name,age,sex,pet\na,20,male,5\nb,1e39,male,6\nc,inf,female,7\n", predictions);

    assertThat(predictions)
        .hasSize(3)
        .extracting(ItemPrediction::number)
        .containsOnly(new PredictedNumber(30, 30 - 10 * 1.645, 30 + 10 * 1.645));
    assertThat(summary.notes())
        .satisfiesExactly(
            note -> assertThat(note).contains("2 cells", "1e39"),
            note -> assertThat(note).startsWith("The range does not hold").endsWith("(2 rows)."));
    assertThat(predictionService.predict("run-a", new Item.Row(Map.of("age", 22))).number())
        .isEqualTo(predictions.get(0).number());
  }

  private void storeWithSafeguards() throws IOException {
    ColumnRanges ranges = new ColumnRanges(new float[] {1, -2.5f}, new float[] {1, 5}, 0.25f, null);
    store(SmallModel.ofTwoClasses(PASSENGERS, new NoveltyDetector(ranges, null)));
  }

  @Test
  void eachRowHasItsOwnMarkAndNotes() throws IOException {
    storeWithSafeguards();
    List<ItemPrediction> rows = new ArrayList<>();

    PredictionList summary = classifyTable(FAULTY_ROWS, rows);

    assertThat(rows).allMatch(row -> row.classes().size() == 2);
    assertThat(rows)
        .extracting(ItemPrediction::unfamiliar)
        .containsExactly(false, true, false, false);
    assertThat(rows)
        .extracting(row -> String.join(" ", row.remarks()))
        .containsExactly(
            "",
            "Unlike the training data: age 5000; trained on 5 to 80.",
            "Column age has \"1e39\" instead of a number; 28 is used instead.",
            "Column sex has no value; male is used instead.");
    assertThat(summary.notes()).contains("1 of 4 items is unlike the training data.");
  }

  @Test
  void strictModeRefusesOnlyTheRowsWithNotes() throws IOException {
    storeWithSafeguards();
    List<ItemPrediction> rows = new ArrayList<>();

    classifyTable(
        predictionService.reading(new Predictor.RowOptions(true, DateOrder.AS_TRAINED, null, null)),
        FAULTY_ROWS,
        rows);

    assertThat(rows)
        .extracting(row -> row.error() != null)
        .containsExactly(false, false, true, true);
    assertThatThrownBy(() ->
            predictionService
                .reading(new Predictor.RowOptions(true, DateOrder.AS_TRAINED, null, null))
                .predict("run-a", new Item.Row(Map.of("age", 22))))
        .hasMessageStartingWith("Refused in strict mode: There is no column sex");
  }

  @Test
  void aModelWithoutTheTestMarksNothing() throws IOException {
    store(3, PASSENGERS);

    assertThat(predictionService.predict("run-a", new Item.Row(Map.of("age", 5000))).unfamiliar())
        .isNull();
  }

  @Test
  void aStoredThresholdChoosesTheClassUntilItIsRemoved() throws IOException {
    storeWithSafeguards();
    Item row = new Item.Row(Map.of("age", 22, "sex", "male"));
    List<ClassProbability> even = classes(row);

    scenario.then(
        new Annotated(
            "run-a", null, null, null, null, even.get(0).index() == 0 ? 0.001 : 0.999, null, null));
    assertThat(classes(row)).containsExactly(even.get(1), even.get(0));

    scenario.then(new Annotated("run-a", null, null, null, null, Threshold.EVEN, null, null));
    assertThat(classes(row)).isEqualTo(even);
  }

  private PredictionList classifyTable(String text, List<ItemPrediction> into) throws IOException {
    return classifyTable(predictionService, text, into);
  }

  @Test
  void oneAndFiveThreadsGiveTheSamePredictionsAndNotes() throws IOException {
    store(PASSENGERS.itemSize(), PASSENGERS);
    StringBuilder table = new StringBuilder("name,age,sex,pet\n");
    for (int i = 1; i <= 1000; i++) {
      String age = i % 100 == 0 ? "old" + i : Double.toString(i / 10.0);
      table.append("P%d,%s,%s,cat\n".formatted(i, age, i % 3 == 0 ? "male" : "female"));
    }

    assertThat(onThreads(5, table.toString())).isEqualTo(onThreads(1, table.toString()));
  }

  private List<Object> onThreads(int threads, String table) throws IOException {
    ComputeThreads before = new ComputeThreads(threads).install();
    try {
      List<ItemPrediction> predictions = new ArrayList<>();
      List<String> notes = classifyTable(predictionService, table, predictions).notes();
      assertThat(predictions).hasSize(1000);
      assertThat(notes).anyMatch(note -> note.contains("10 cells") && note.contains("\"old100\""));
      return List.of(predictions, notes);
    } finally {
      before.install().close();
    }
  }

  private PredictionList classifyTable(Predictor predictor, String text, List<ItemPrediction> into)
      throws IOException {
    Path table = Files.writeString(folder.resolve("table.csv"), text);
    PredictionReceiver receiver =
        new PredictionReceiver() {
          @Override
          public void begin(List<String> columns, LabelType label) {
            assertThat(columns).containsExactly("name", "age", "sex", "pet");
          }

          @Override
          public void add(List<String> cells, ItemPrediction prediction) {
            assertThat(cells).hasSize(4);
            into.add(prediction);
          }
        };
    return predictor.predictAll(
        "run-a", new Items.Table(new UploadedFile(table, "table.csv"), folder), 2, receiver);
  }

  private List<ClassProbability> classes(Item item) {
    return predictionService.predict("run-a", item).classes();
  }

  /** What the network answers for these numbers. */
  private List<ClassProbability> expected(float... numbers) throws IOException {
    Path copy = Files.write(folder.resolve("model.zip"), file);
    float[] probabilities =
        io.trainyard.engine.model.ModelFile.readForPrediction(copy).predict(List.of(numbers))[0];
    return ClassRanking.best(probabilities, SmallModel.LABELS, 3);
  }
}
