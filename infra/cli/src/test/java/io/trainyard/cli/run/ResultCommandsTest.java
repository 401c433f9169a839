package io.trainyard.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.detection.DetectionRates;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.TagRates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultCommandsTest {
  private static final String ASSESSMENT = "/api/v1/models/r-1/assessment";

  private final CommandTestCluster cluster = new CommandTestCluster();

  @BeforeEach
  void run() {
    RunView run = ExampleRuns.succeeded("r-1");
    cluster.on("/api/v1/runs", new RunList(List.of(run), 1)).on("/api/v1/runs/r-1", run);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void showLeadsWithTheVerdictAndTheFindings() throws IOException {
    cluster.on(
        ASSESSMENT,
        Json.read(Golden.answer(Route.MODEL_ASSESSMENT).orElseThrow(), Assessment.class));

    assertThat(cluster.runInTerminal(200, "show", "last")).isZero();

    assertThat(cluster.lines())
        .startsWith(
            "Expect about 92 % right (89 to 95). Always guessing gives 88 %.",
            "",
            "- The model finds only 48 of the 120 items of the rare class \"left\". Give rare classes more weight. This will cause more false positives.",
            "    classWeights equal -> balanced",
            "    trainyard clone r-1 --set classWeights=balanced",
            "",
            "On 1,000 held-out items:",
            "CLASS   ITEMS  PRECISION  RECALL",
            "left      120     85.7 %  40.0 %");
    assertThat(cluster.out())
        .containsPattern(
            "Held-out items by actual class.*\\R.*\\R0 left +48 +72\\R1 stayed +8 +872");
  }

  @Test
  void aWeakerModelSaysSoBeforeItsEstimate() throws IOException {
    Remedy remedy = Remedy.trainWithEncoder("d1", "resnet18");
    cluster.on(
        ASSESSMENT,
        Json.read(Golden.answer(Route.MODEL_ASSESSMENT).orElseThrow(), Assessment.class)
            .withFindings(List.of(FindingCode.WEAKER_MODEL.with(remedy, "resnet18"))));

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.out())
        .startsWith("This is the weaker model")
        .containsOnlyOnce("weaker model")
        .containsSubsequence("trainyard train --dataset d1 --encoder resnet18", "Expect about");
  }

  @Test
  void aRunWithoutItsModelShowsWhatItsTestTells() {
    cluster.refusing(ASSESSMENT, ErrorCode.MODEL_NOT_FOUND, "The model was removed.");

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.out()).startsWith("Expect about 98.7 % right");
    assertThat(cluster.lines())
        .contains("test        accuracy 98.71 % on 10,000 items, loss 0.0391");
  }

  @Test
  void warnsOfAnOldModelThatHasNotLearned() {
    show(List.of(List.of(195, 0), List.of(5, 0)), List.of("healthy", "ill\u001b[2J"));

    assertThat(cluster.lines())
        .contains(
            "The score is not clearly better than that of guessing.",
            "The model never predicts ill?[2J.");
  }

  @Test
  void showsTheTenWeakestOfManyClasses() {
    List<List<Integer>> confusion = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      List<Integer> row = new ArrayList<>(Collections.nCopies(30, 0));
      row.set(i, 99 - i);
      row.set((i + 1) % 30, 1 + i);
      confusion.add(row);
    }

    show(confusion, List.of());

    assertThat(cluster.lines().get(2))
        .isEqualTo("On 3,000 held-out items, the 10 of 30 classes with the lowest recall:");
    assertThat(cluster.lines().get(4)).startsWith("29 ").endsWith("70 %");
    assertThat(cluster.lines().get(14)).isEmpty();
  }

  private void show(List<List<Integer>> confusion, List<String> names) {
    PhaseTimes times = new PhaseTimes(0, 0, 0, 0, 0);
    RunResult result =
        new RunResult(
            "m", 1, 1, 1, 1, 0, null, 0, 0, confusion, 1, times, null, null, null, null, null,
            List.of(), null, List.of());
    cluster.on(ASSESSMENT, Assessment.of(result, names));
    assertThat(cluster.run("show", "last")).isZero();
  }

  @Test
  void statesErrorsInTheUnitOfTheLabelAndOnlyColumnsThatAreNoChance() {
    showNumber(41_000);

    assertThat(cluster.out()).startsWith("Expect to be off by about 12,400 on average");
    assertThat(cluster.lines())
        .contains(
            "On 330 held-out items: RMSE 15,000, R2 0.900.", "Columns that matter most: area.");
  }

  @Test
  void namesNoColumnsForAModelThatGuesses() {
    showNumber(12_400);

    assertThat(cluster.out()).contains("not clearly better").doesNotContain("Columns that");
  }

  @Test
  void mentionsAStoredThreshold() throws IOException {
    ObjectNode model = (ObjectNode) Json.tree(Golden.answer(Route.MODEL).orElseThrow());
    cluster.on("/api/v1/models/r-1", model.put("threshold", 0.3));

    show(List.of(List.of(90, 10), List.of(10, 90)), List.of("healthy", "ill"));

    assertThat(cluster.out())
        .contains("answers \"ill\" if the probability is at least its stored threshold of 0.3;");
  }

  private void showNumber(double baseline) {
    Estimate estimate =
        new NumberErrors(330, 12_400.2, 15_000, 0.9, baseline, List.of()).estimate();
    List<ColumnImportance> columns =
        List.of(new ColumnImportance("area", 9000, 500), new ColumnImportance("door", 90, 500));
    cluster.on(
        ASSESSMENT,
        Assessment.withoutVerdict(
            estimate,
            List.of(),
            List.of(),
            null,
            List.of(),
            columns,
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of()));

    assertThat(cluster.runInTerminal(80, "show", "last")).isZero();
  }

  @Test
  void savesAReportButReplacesNoFileUnasked(@TempDir Path folder) throws IOException {
    cluster.on("/api/v1/runs/r-1/report", "page");
    Path file = Files.writeString(folder.resolve("r.html"), "mine");

    assertThat(cluster.run("report", "last", "-o", file.toString())).isEqualTo(2);
    assertThat(file).hasContent("mine");
    assertThat(cluster.run("report", "last", "-o", file.toString(), "--force")).isZero();

    assertThat(file).content().contains("page");
    assertThat(cluster.out()).contains("items of the data");
  }

  @ParameterizedTest
  @CsvSource({
    "5, 'of 5 folds, for networks and trees together'",
    "1, % for network and trees together"
  })
  void aModelWithTreesIsNamedSoAndItsValidationIsThatOfNoEpoch(int folds, String validation)
      throws IOException {
    RunView run = withTrees(folds, null);
    try (CommandTestCluster own = new CommandTestCluster()) {
      own.on("/api/v1/runs", new RunList(List.of(run), 1)).on("/api/v1/runs/r-1", run);
      own.refusing(ASSESSMENT, ErrorCode.MODEL_NOT_FOUND, "The model was removed.");

      assertThat(own.run("show", "last")).as(own.err()).isZero();

      assertThat(own.out())
          .contains("model       MLP+trees", validation)
          .doesNotContain("after the");
    }
  }

  @Test
  void aListDoesNotNameTreesThatTheWorkerCouldNotGrow() throws IOException {
    RunResult result = Objects.requireNonNull(ExampleRuns.succeeded("r-1").result());
    Assessment lacking =
        Assessment.of(result, List.of())
            .withFindings(List.of(FindingCode.WITHOUT_TREES.with(Remedy.inspect())));

    assertThat(ModelNames.PLAIN.of(withTrees(5, result.withAssessment(lacking).withoutConfusion())))
        .isEqualTo("MLP");
  }

  private static RunView withTrees(int folds, @Nullable RunResult result) throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-1")));
    json.put("model", "MLP")
        .withObjectProperty("hyperparameters")
        .put("trees", true)
        .put("folds", folds);
    return Json.read(
        Json.bytes(result == null ? json : json.putPOJO("result", result)), RunView.class);
  }

  @Test
  void showsTheThresholdAndConfidenceOfEachTag() {
    Estimate estimate = Estimate.ofAccuracy(0.6, 0.2, 100, 100).withTags(new TagRates(0.75, 0.5));
    ClassFigures red = new ClassFigures("red", 60, 30, 40, 0.75, 0.5, 0.31, 0.8, null);
    cluster.on(
        ASSESSMENT,
        Assessment.withoutVerdict(
            estimate,
            List.of(),
            List.of(red),
            null,
            List.of(),
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of()));

    assertThat(cluster.runInTerminal(80, "show", "last")).isZero();

    assertThat(cluster.out())
        .contains("50 % of the true tags", "THRESHOLD")
        .containsPattern("red +60 +75 % +50 % +80 % +31 %");
  }

  @Test
  void showsTheObjectsOfADetectorAndNoAccuracy() throws IOException {
    Estimate estimate =
        Estimate.ofAccuracy(0.8, 0, 40, 40)
            .withBoxes(new DetectionRates(0.5, 0.42, 100, 87, 6, 0.83, 0.91));
    ClassFigures fish =
        new ClassFigures("fish", 100, 87, 93, 0.94, 0.87, null, null, null).withAp50(0.8);
    ObjectNode json =
        ((ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-1")))).put("predict", "BOXES");
    json.withObjectProperty("result").putArray("confusion");
    RunView run = Json.read(Json.bytes(json), RunView.class);
    try (CommandTestCluster own = new CommandTestCluster()) {
      own.on("/api/v1/runs", new RunList(List.of(run), 1)).on("/api/v1/runs/r-1", run);
      own.on(
          ASSESSMENT,
          Assessment.withoutVerdict(
              estimate,
              List.of(),
              List.of(fish),
              null,
              List.of(),
              List.of(),
              ItemPage.EMPTY,
              ItemPage.EMPTY,
              List.of()));

      assertThat(own.runInTerminal(200, "show", "last")).isZero();

      assertThat(own.out())
          .contains(
              "On 40 held-out pictures at a threshold of 0.42:",
              "dinov2-small+detector",
              "mAP50 98.71 %")
          .containsPattern("OBJECTS .* AP50\\Rfish +100 +94 % +87 % +80 %")
          .doesNotContain("accuracy");
    }
  }
}
