package io.trainyard.desktop.page.run.result;

import static io.trainyard.desktop.page.run.result.SampleResults.model;
import static io.trainyard.desktop.page.run.result.SampleResults.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.chart.PlainChart;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultViewTest {
  private static final String MODEL = "/api/v1/models/a";
  private static final Estimate GOOD =
      Estimate.of("accuracy", 0.912, 0.861, 0.948, 0.2, 160, null, null);

  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();

  @SuppressWarnings("NullAway.Init") // Each test opens it.
  private ResultView view;

  @TempDir Path folder;

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void leadsWithTheEstimateAndItsBaseline() throws Exception {
    show(Language.ENGLISH, assessment(GOOD));

    assertThat(texts().get(0)).isEqualTo("Expect about 91 % right (86 to 95).");
    assertThat(texts().get(1)).startsWith("Always guessing gives 20 %. Measured on 160 items");
    assertThat(view.lookup(".verdict-card").getStyleClass()).doesNotContain("warning");
  }

  @Test
  void aModelNearChanceIsNoSuccess() throws Exception {
    Estimate poor = Estimate.of("accuracy", 0.55, 0.45, 0.64, 0.52, 100, null, null);
    show(Language.ENGLISH, assessment(poor));

    assertThat(texts().get(0)).isEqualTo("Not clearly better than guessing");
    assertThat(view.lookup(".verdict-card").getStyleClass()).contains("warning");
    assertThat(StatusTone.of(run(poor, List.of()))).isEqualTo(StatusTone.WARNING);
    assertThat(StatusTone.of(run(GOOD, List.of()))).isEqualTo(StatusTone.SUCCESS);
  }

  @Test
  void theButtonsOfFindingsStartTheProposedRuns() throws Exception {
    master.on("/api/v1/runs/a/continue", SampleRuns.run("longer", RunState.QUEUED));
    master.on("/api/v1/runs/a/clone", SampleRuns.run("changed", RunState.QUEUED));
    show(Language.ENGLISH, assessment(GOOD), findings());

    press("Train for longer");
    press("Train with this change");

    assertThat(window.opened()).containsExactly("longer", "changed");
  }

  @Test
  void aWeakerModelSaysSoFirstAndItsButtonTrainsWithTheEncoder() throws Exception {
    master.on("/send_task/auto", new SubmitAnswer("better", "accepted", RunState.QUEUED, "", ""));
    master.on("/api/v1/runs/better", SampleRuns.run("better", RunState.QUEUED));
    Remedy remedy = Remedy.trainWithEncoder("d1", "dinov2-small");
    show(Language.ENGLISH, assessment(GOOD), FindingCode.WEAKER_MODEL.with(remedy, "dinov2-small"));

    assertThat(texts().get(0)).startsWith("This is the weaker model");
    assertThat(view.lookup(".verdict-card").getStyleClass()).contains("warning");
    press("Start the proposed run");

    assertThat(window.opened()).containsExactly("better");
  }

  @Test
  void aColumnThatGivesTheLabelAwayStandsBeforeTheEstimate() throws Exception {
    Finding leak =
        FindingCode.LABEL_GIVEN_AWAY.with(new Remedy(Remedy.LEAVE_OUT, Map.of()), "bill", "");
    show(Language.ENGLISH, assessment(GOOD).withFindings(List.of(leak)));

    assertThat(texts().get(0)).startsWith("The label follows from bill.");
    assertThat(view.lookup(".verdict-card").getStyleClass()).contains("warning");
  }

  @Test
  void theConfusionMatrixHasTheItemsOfTheVerdict() throws Exception {
    master.on("/api/v1/datasets/d/items", Golden.answer(Route.DATASET_ITEMS).orElseThrow());
    byte[] golden = Golden.answer(Route.MODEL_ASSESSMENT).orElseThrow();
    show(Language.ENGLISH, Json.read(golden, Assessment.class));

    press("Confusion");

    assertThat(texts())
        .containsSubsequence("48", "72", "8", "872")
        .anyMatch(text -> text.startsWith("The 1,000 items of the verdict."));
    selectACell();
    assertThat(master.query("/api/v1/datasets/d/items")).contains("model=a", "label=", "answer=");
  }

  @Test
  void theMistakesAskForTheirItems() throws Exception {
    String items = "/api/v1/datasets/d/items";
    master.on(items, Golden.answer(Route.DATASET_ITEMS).orElseThrow());
    show(Language.ENGLISH, assessment(GOOD), findings());

    press("Show the mistakes");
    assertThat(texts()).contains("Wrong answers", "1 item");
    assertThat(master.query(items)).contains("model=a", "only=MISTAKES");
  }

  @Test
  void aCellOfAModelWithoutStoredAnswersShowsTestItems() throws Exception {
    var row =
        new ItemSample("no", null, null, null, null, null, Map.of("town", "Ulm"), null, null, null);
    SampleList found = new SampleList("d", List.of(), List.of(row), List.of(7L));
    master.on(Route.MODEL_TEST_ITEMS.with("a"), found).on(Route.DATASET_SAMPLES.with("d"), found);
    show(Language.ENGLISH, assessment(GOOD));

    selectACell();

    assertThat(texts()).contains("1 item", "Ulm");
  }

  private void selectACell() throws Exception {
    press("Confusion");
    KeyEvent key =
        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.UP, false, false, false, false);
    act(() -> view.lookup(".confusion").fireEvent(key));
    act(() -> {});
  }

  @Test
  void movesAndStoresTheThreshold() throws Exception {
    master.on(MODEL + "/threshold", model(0.3));
    Finding advice =
        FindingCode.THRESHOLD_WOULD_HELP.with(Remedy.threshold(0.3), "yes", 60, 9, 0.3);
    BooleanSupplier stored = () -> master.requests().contains("PUT " + MODEL + "/threshold");
    Assessment plain = assessment(GOOD);
    Assessment moved =
        assessment(
            Estimate.ofAccuracy(0.91, 0.85, 160, 160)
                .withRare(new RareClass("yes", 0.9, 0.7, null, null)));
    master.onEach(MODEL, () -> model(stored.getAsBoolean() ? 0.3 : null));
    master.onEach(
        MODEL + "/assessment",
        () ->
            stored.getAsBoolean()
                ? plain.withThreshold(moved)
                : plain.withFindings(List.of(advice)));
    open(Language.ENGLISH, run(GOOD, List.of(advice)));
    press("Threshold");
    assertThat(view.lookup("#store-threshold").isDisabled()).isTrue();

    act(() -> ((Slider) view.lookup("#threshold")).setValue(0));
    assertThat(texts())
        .anyMatch(text ->
            text.startsWith(
                "The model finds 54 items of “yes” (recall 90 %), with 25 false positives"));
    assertThat(content().dots()).containsExactly(new Point2D(0.25, 0.9));
    assertThat(view.lookup("#store-threshold").isDisabled()).isFalse();
    press("Use the threshold");

    assertThat(master.requests()).contains("PUT " + MODEL + "/threshold");
    assertThat(texts()).contains("stored: 30 %").doesNotContain("Use the threshold");
    assertThat(texts())
        .anyMatch(
            text -> text.endsWith("threshold of 0.3; the figures are those with this threshold."))
        .anyMatch(text -> text.startsWith("Finds about 9 of 10 cases"));
  }

  @Test
  void plotsPredictedAgainstTrueNumbers() throws Exception {
    Estimate error = Estimate.of("error", 12_400, 11_000, 14_000, 41_000, 300, 15_000.0, 0.9);
    var points = List.of(new NumberErrors.Point(1, 2), new NumberErrors.Point(9, 8));
    show(
        Language.GERMAN,
        Assessment.withoutVerdict(
            error,
            List.of(),
            List.of(),
            null,
            points,
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of()));

    assertThat(texts())
        .contains(
            "Erwarten Sie im Mittel etwa 12.400 Abweichung (11.000 bis 14.000).",
            "RMSE 15.000",
            "R² 0,90")
        .doesNotContain("Klassen", "Schwelle");
    assertThat(content().dots()).containsExactly(new Point2D(1, 2), new Point2D(9, 8));
  }

  @Test
  void aRunWhoseModelWasDeletedShowsWhatItsResultTells() throws Exception {
    master.on("/", new TrainyardException(ErrorCode.MODEL_NOT_FOUND, "It is gone.").problem());
    open(Language.ENGLISH, run(GOOD, List.of()));

    assertThat(texts())
        .contains("Recall", "Confusion")
        .doesNotContain("Worst mistakes", "It is gone.");
  }

  @Test
  void saysWhyTheDetailsAreMissingUntilTheyAreLoadedAgain() throws Exception {
    List<Object> answers =
        new ArrayList<>(
            List.of(
                new TrainyardException(ErrorCode.INVALID_REQUEST, "It broke.").problem(),
                assessment(GOOD)));
    master.onEach(MODEL + "/assessment", () -> answers.remove(0)).on(MODEL, model(null));
    open(Language.ENGLISH, run(GOOD, List.of()));
    assertThat(texts()).contains("It broke.");

    press("Try again");

    assertThat(texts()).contains("Recall").doesNotContain("It broke.");
  }

  @Test
  void noGermanTextIsCutOffInTheSmallestWindow() throws Exception {
    show(Language.GERMAN, assessment(GOOD), findings());

    for (String tab : List.of("Klassen", "Fehler", "Wichtige Spalten", "Schwelle")) {
      press(tab);
      assertThat(WindowThread.get(() -> CutOffTexts.in(view))).as(tab).isEmpty();
    }
  }

  private static Finding[] findings() {
    return new Finding[] {
      FindingCode.TOO_FEW_EPOCHS.with(Remedy.moreEpochs(20), 20, 5, 12),
      FindingCode.OVERFITTING.with(Remedy.cloneWith(Map.of("dropout", 0.5)), 100, 80),
      FindingCode.CLASSES_CONFUSED.with(Remedy.inspect(), "no", "yes", 9, 14)
    };
  }

  private static Assessment assessment(Estimate estimate) {
    return Assessment.withoutVerdict(
        estimate,
        List.of(),
        List.of(
            new ClassFigures("no", 100, 95, 104, 0.91, 0.95, null, null, null),
            new ClassFigures("yes", 60, 51, 56, 0.91, 0.85, null, null, null)),
        new ThresholdCurve(
            "yes",
            "yes",
            0.93,
            0.9,
            List.of(
                new ThresholdCurve.Point(0.3, 0.6, 0.9, 0.25, 0.8),
                new ThresholdCurve.Point(0.5, 0.91, 0.85, 0.05, 0.91))),
        List.of(),
        List.of(new ColumnImportance("age", 0.12, 0.01), new ColumnImportance("port", 0.004, 0.01)),
        new ItemPage(2, List.of()),
        ItemPage.EMPTY,
        List.of());
  }

  private void show(Language language, Assessment assessment, Finding... findings)
      throws Exception {
    List<Finding> all = Stream.concat(assessment.findings().stream(), Stream.of(findings)).toList();
    master.on(MODEL + "/assessment", assessment.withFindings(all)).on(MODEL, model(null));
    open(language, run(assessment.estimate(), List.of(findings)));
  }

  private void open(Language language, RunView run) throws Exception {
    if (view == null) {
      Problem tooOld = Problem.of(ErrorCode.NOT_FOUND, "Too old.");
      master.on(MODEL + "/improvement", tooOld).on("/api/v1/runs/a/changes", tooOld);
    }
    act(() -> {
      view =
          new ResultView(
              new DatasetChanges(
                  window.context(language, new FakeConnection(master.client()), folder)),
              () -> window.opened().add("add items"));
      new Scene(view, 768, 520)
          .getStylesheets()
          .addAll(
              StyleSheets.sheet("theme/dark.css"),
              StyleSheets.sheet("theme/trainyard.css"),
              StyleSheets.sheet("page/run/run.css"));
      view.show(run);
    });
  }

  private void press(String text) throws Exception {
    act(() ->
        ((ButtonBase)
                visible(view)
                    .filter(
                        node -> node instanceof ButtonBase button && text.equals(button.getText()))
                    .findFirst()
                    .orElseThrow())
            .fire());
  }

  private void act(Runnable action) throws Exception {
    WindowThread.get(() -> {
      action.run();
      window.tasks().doAll();
      view.applyCss();
      view.layout();
      return view;
    });
  }

  private PlainChart.Content content() throws Exception {
    return WindowThread.get(() ->
        Objects.requireNonNull(
            ((PlainChart)
                    visible(view).filter(PlainChart.class::isInstance).findFirst().orElseThrow())
                .content()));
  }

  private List<String> texts() throws Exception {
    return WindowThread.get(() ->
        visible(view)
            .filter(Labeled.class::isInstance)
            .map(node -> ((Labeled) node).getText())
            .filter(Objects::nonNull)
            .toList());
  }

  private static Stream<Node> visible(Node node) {
    Stream<Node> children =
        node instanceof Parent parent ? parent.getChildrenUnmodifiable().stream() : Stream.empty();
    return Stream.concat(
        Stream.of(node), children.filter(Node::isVisible).flatMap(ResultViewTest::visible));
  }
}
