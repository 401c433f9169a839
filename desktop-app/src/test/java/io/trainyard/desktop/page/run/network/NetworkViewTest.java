package io.trainyard.desktop.page.run.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the tab and the warning against an HTTP server with fixed responses. */
@SuppressWarnings("NullAway.Init") // Each test opens its own view.
class NetworkViewTest {
  private static final String RUN = "/api/v1/runs/deep";
  private static final Finding VANISHING =
      FindingCode.VANISHING_GRADIENTS.with(
          Remedy.cloneWith(Map.of("layers", "dense 64, relu")),
          "dense1",
          "dense8",
          10_000_000,
          0,
          40);
  private static final Finding SLOW =
      FindingCode.LEARNING_RATE_TOO_LOW.with(
          Remedy.steer(Map.of("learningRate", 0.01)), 0.001, 0.01, "dense2", 50_000, 99, 30, 2e-5);

  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();
  private final RunTelemetry feed = new RunTelemetry();
  private Object answer = SigmoidNetwork.of(8, List.of(10L, 20L));
  private NetworkViewModel viewModel;
  private NetworkView view;
  private ToggleButton tab;
  private VBox root;
  @TempDir Path folder;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      return true;
    });
  }

  @AfterEach
  void close() throws Exception {
    act(view::close);
    master.close();
  }

  @Test
  void comparesTheLayersAtTheNewestIteration() throws Exception {
    open(RunState.RUNNING);

    assertThat(rows())
        .hasSize(8)
        .startsWith(
            "dense1, dense 64, sigmoid, Gradient 3e-8, Update ratio 0.002, Activations 0.07, Dead units 2 %");
    List<Double> bars =
        read(".list-cell", cell -> ((Region) cell.lookup(".figure-bar")).getWidth());
    assertThat(bars).isSorted().doesNotHaveDuplicates();
    assertThat(texts())
        .contains("33,280", "step 20")
        .anyMatch(text -> text.contains("has found nothing"));
  }

  @Test
  void theGreenBandReachesFurtherWithMuon() throws Exception {
    open(RunState.RUNNING);
    double forAdam = bandWidth();
    RunView muon =
        SampleRuns.run(
            "deep",
            RunState.RUNNING,
            json -> json.withObject("/hyperparameters").put("optimizer", "muon"));

    act(() -> viewModel.show(muon, feed.network()));

    assertThat(bandWidth() / forAdam).as("three decades for two").isCloseTo(1.5, within(0.05));
  }

  private double bandWidth() throws Exception {
    return read(".figure-band", band -> ((Region) band).getWidth()).get(0);
  }

  @Test
  void followsTheFeedUntilAnEarlierIterationIsChosen() throws Exception {
    open(RunState.RUNNING);

    deliver(SigmoidNetwork.point(1, 30, null));
    assertThat(texts()).contains("step 30");

    act(() -> ((Slider) root.lookup("#network-time")).setValue(0));
    deliver(SigmoidNetwork.point(1, 40, null));
    assertThat(texts()).contains("step 10", "1 %");
  }

  @Test
  void showsAllFindingsWithWhatTheyQuoteAndEachRemedyOnce() throws Exception {
    Finding dead = FindingCode.DEAD_UNITS.with(VANISHING.remedy(), "sigmoid3", 94, 1, 940);
    answer = SigmoidNetwork.of(8, List.of(10L, 940L, 990L), dead, VANISHING);
    open(RunState.RUNNING);
    deliver(SigmoidNetwork.point(1, 1000, null));

    assertThat(texts()).contains("step 940", "94 %", "dense3, sigmoid3", VANISHING.text());
    assertThat(read(".remedy-clone", Object::toString)).hasSize(1);

    deliver(SigmoidNetwork.point(1, 1010, List.of()));
    assertThat(texts()).contains("step 1,010", "dense3");
  }

  @Test
  void forgetsTheSamplesAndFindingsOfIterationsThatAreRepeated() throws Exception {
    open(RunState.RUNNING);
    deliver(SigmoidNetwork.point(1, 30, null), SigmoidNetwork.point(1, 40, List.of(VANISHING)));
    assertThat(texts()).contains("step 40", VANISHING.text());

    StreamPosition place = new StreamPosition(0, 0);
    feed.updateAttempts(
        List.of(
            new AttemptView(
                2,
                "worker-2",
                "OWNED",
                null,
                Instant.EPOCH,
                null,
                null,
                30L,
                null,
                place,
                place,
                null)));
    deliver();

    assertThat(texts()).contains("step 30").doesNotContain(VANISHING.text());
  }

  @Test
  void theKeyboardOpensAndClosesALayer() throws Exception {
    open(RunState.SUCCEEDED);

    press(KeyCode.ENTER);
    assertThat(texts()).contains("Weights", "dense 64, sigmoid · output 64 · 4,160 parameters");

    press(KeyCode.ESCAPE);
    assertThat(texts()).contains("Parameters").doesNotContain("Weights");
  }

  @Test
  void marksTheLayersThatAFindingNamesUntilItIsWithdrawn() throws Exception {
    answer = SigmoidNetwork.of(8, List.of(10L), VANISHING);
    open(RunState.RUNNING);
    assertThat(rows())
        .filteredOn(row -> row.contains("named in a warning"))
        .map(row -> row.split(",", 2)[0])
        .containsExactly("dense1", "dense8");

    deliver(SigmoidNetwork.point(1, 20, List.of()));

    assertThat(rows()).noneMatch(row -> row.contains("named in a warning"));
    assertThat(texts()).doesNotContain(VANISHING.text());
  }

  @Test
  void warnsOnOtherTabsAndSteersWithOneClick() throws Exception {
    master.on(RUN + "/steer", SampleRuns.run("deep", RunState.RUNNING));
    open(RunState.RUNNING);
    act(() -> tab.setSelected(false));
    deliver(SigmoidNetwork.point(1, 30, List.of(SLOW)));
    assertThat(texts()).contains(SLOW.text(), "Learning rate: 0.001 → 0.01");
    assertThat(read(".hyperlink", link -> ((Labeled) link).getText())).contains("See the layers");

    act(() -> ((Button) root.lookup(".remedy-steer")).fire());

    assertThat(master.body(RUN + "/steer")).isEqualTo("{\"learningRate\":0.01}");
  }

  @Test
  void aDoubleClickStartsOneRunAndOffersToCancelTheOldOne() throws Exception {
    answer = SigmoidNetwork.of(8, List.of(10L), SLOW);
    master.on(RUN + "/clone", SampleRuns.run("mended", RunState.QUEUED));
    master.on(RUN + "/cancel", SampleRuns.run("deep", RunState.CANCELLED));
    open(RunState.RUNNING);
    act(() -> {
      Stage stage = new Stage();
      stage.setScene(root.getScene());
    });

    act(() ->
        IntStream.range(0, 2).forEach(click -> ((Button) root.lookup(".remedy-clone")).fire()));
    assertThat(window.opened()).containsExactly("mended");
    assertThat(master.body(RUN + "/clone")).contains("\"name\":\"deep-2\"");
    assertThat(master.requests())
        .containsOnlyOnce("POST " + RUN + "/clone")
        .doesNotContain("POST " + RUN + "/cancel");

    act(() ->
        Window.getWindows().stream()
            .map(open -> open.getScene().lookup(".dialog-pane .button.danger"))
            .filter(Objects::nonNull)
            .toList()
            .forEach(yes -> ((Button) yes).fire()));
    assertThat(master.requests()).contains("POST " + RUN + "/cancel");
  }

  @Test
  void keepsTheLiveSamplesOfAnEndedRunUntilTheMasterHasAnswered() throws Exception {
    open(RunState.RUNNING);
    deliver(SigmoidNetwork.point(1, 30, null));
    answer = Problem.of(ErrorCode.NOT_FOUND, "There is no such run.");

    act(() -> viewModel.show(SampleRuns.run("deep", RunState.CANCELLED), feed.network()));

    assertThat(texts()).contains("step 30");
  }

  @Test
  void aRunThatHasEndedCannotBeSteered() throws Exception {
    answer = SigmoidNetwork.of(8, List.of(10L), SLOW);

    open(RunState.CANCELLED);

    assertThat(read("#live-findings .button", button -> ((Button) button).getText()))
        .containsExactly("Start a new run with this change");
  }

  @Test
  void aRunOfAnOlderVersionShowsItsLayersAndSaysWhyThatIsAll() throws Exception {
    answer = SigmoidNetwork.of(2, List.of());

    open(RunState.SUCCEEDED);

    assertThat(rows()).containsExactly("dense1, dense 64, sigmoid", "dense2, dense 64, sigmoid");
    assertThat(texts())
        .anyMatch(text -> text.contains("0.5.0 or older"))
        .doesNotContain("Gradient");
  }

  @Test
  void aFailedRequestCanBeRepeated() throws Exception {
    Object network = answer;
    answer = Problem.of(ErrorCode.NOT_FOUND, "There is no such route.");
    open(RunState.SUCCEEDED);
    assertThat(texts()).contains("The network could not be loaded");

    answer = network;
    act(() -> ((Button) view.lookup(".button")).fire());

    assertThat(rows()).hasSize(8);
  }

  @Test
  void theNextLiveSampleRepeatsAFailedRequest() throws Exception {
    Object network = answer;
    answer = Problem.of(ErrorCode.NOT_FOUND, "There is no such run.");
    open(RunState.RUNNING);

    answer = network;
    deliver(SigmoidNetwork.point(1, 30, List.of(SLOW)));

    assertThat(texts()).contains(SLOW.text());
  }

  @Test
  void createsOnlyTheVisibleRowsOfAHundredLayers() throws Exception {
    answer = SigmoidNetwork.of(100, List.of(10L));

    open(RunState.RUNNING);

    assertThat(rows()).hasSizeBetween(10, 40);
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void cutsNoTextOffInTheSmallestWindow(Language language) throws Exception {
    answer = SigmoidNetwork.of(8, List.of(10L, 20L), SLOW, VANISHING);

    open(RunState.RUNNING, language, 766, 480);

    assertThat(WindowThread.get(() -> CutOffTexts.in(root))).isEmpty();
  }

  private void open(RunState state) throws Exception {
    open(state, Language.ENGLISH, 1110, 606);
  }

  private void open(RunState state, Language language, int width, int height) throws Exception {
    master.onEach(RUN + "/network", () -> answer);
    PageContext context = window.context(language, new FakeConnection(master.client()), folder);
    RunView run =
        SampleRuns.run(
            "deep", state, json -> json.remove(state == RunState.SUCCEEDED ? "error" : "result"));
    act(() -> {
      viewModel = new NetworkViewModel(context);
      view = new NetworkView(context, viewModel);
      tab = new ToggleButton();
      tab.setSelected(true);
      root = new VBox(14, new FindingBanner(context, viewModel, tab), view);
      VBox.setVgrow(view, Priority.ALWAYS);
      StyleSheets.apply(new Scene(root, width, height), Theme.DARK);
      StyleSheets.addTo(root, "chart/chart.css", "page/run/run.css");
      viewModel.show(run, feed.network());
    });
  }

  private void deliver(Metric... points) throws Exception {
    feed.metrics(List.of(points));
    act(viewModel::refresh);
  }

  private void press(KeyCode key) throws Exception {
    act(() ->
        root.lookup("#network-layers")
            .fireEvent(
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false)));
  }

  /** Also answers the requests that it causes. The first layout tells the list its width. */
  private void act(Runnable action) throws Exception {
    WindowThread.get(() -> {
      action.run();
      window.tasks().doAll();
      for (int i = 0; i < 3; i++) {
        root.applyCss();
        root.layout();
      }
      return true;
    });
  }

  private List<String> rows() throws Exception {
    return read(".list-cell", Node::getAccessibleText);
  }

  private List<String> texts() throws Exception {
    return read(".label", node -> ((Labeled) node).getText());
  }

  /** Reads the visible nodes from the top down. */
  private <T> List<T> read(String query, Function<Node, T> property) throws Exception {
    return WindowThread.get(() ->
        root.lookupAll(query).stream()
            .filter(node ->
                Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
            .filter(node -> !(node instanceof ListCell<?> cell && cell.isEmpty()))
            .sorted(Comparator.comparingDouble(node -> node.localToScene(0, 0).getY()))
            .map(property)
            .toList());
  }
}
