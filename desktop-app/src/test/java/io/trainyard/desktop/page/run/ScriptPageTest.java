package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.UnsentFiles;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptPageTest {
  private static final String RUN = "/api/v1/runs/s";

  private final FakeWindow window = new FakeWindow();
  private final List<Finding> findings = new CopyOnWriteArrayList<>();
  private final TestMaster master =
      new TestMaster()
          .onEach(
              RUN + "/network",
              () -> new RunNetwork("s", List.of(), List.of(), List.of(), findings));
  private final FakeConnection cluster = new FakeConnection(master.client());

  @TempDir Path folder;

  @BeforeEach
  void start() throws Exception {
    WindowThread.start();
  }

  @AfterEach
  void close() {
    master.close();
  }

  /** The texts that can be seen. */
  private static List<String> texts(Node node) {
    if (!node.isVisible()) {
      return List.of();
    } else if (node instanceof Labeled labeled) {
      return List.of(labeled.getText());
    } else if (node instanceof ScrollPane pane) {
      return texts(pane.getContent());
    }
    return node instanceof Parent parent
        ? parent.getChildrenUnmodifiable().stream().flatMap(child -> texts(child).stream()).toList()
        : List.of();
  }

  private List<String> onPage(RunView run, String tab, Consumer<Node> action) throws Exception {
    master.on(RUN, run);
    return WindowThread.get(() -> {
      cluster.setRuns(run);
      RunPage page =
          new RunPage(
              window.context(cluster, folder),
              address -> {},
              (chooser, over) -> folder.resolve(chooser.getInitialFileName()).toFile());
      new Scene(new Pane(page.node())).getRoot().applyCss();
      page.showRun("s");
      window.tasks().doAll();
      ((ToggleButton) page.node().lookup(tab)).fire();
      action.accept(page.node());
      window.tasks().doAll();
      List<String> seen = texts(page.node());
      page.close();
      return seen;
    });
  }

  @Test
  void theTabRanksShowsWhereEachRankRuns() throws Exception {
    var job =
        new ScriptJob("0".repeat(64), null, 0, null, null, null, RankOptions.of(2, 0, 0, false));
    var places = List.of(new RankPlace("worker-1", "desk"), new RankPlace("lab-worker-1", "lab"));
    RunView run =
        SampleScripts.run(
            "s",
            RunState.RUNNING,
            json -> {
              json.withObject("/script/spec").putPOJO("job", job);
              Instant at = Instant.EPOCH;
              var attempt =
                  new AttemptView(
                      1, "worker-1", "OWNED", null, at, at, null, null, null, null, null, places);
              json.putPOJO("attempts", List.of(attempt));
            });

    assertThat(onPage(run, "#run-ranks", _ -> {}))
        .containsSubsequence("Ranks", "0", "desk", "1", "lab");
  }

  @Test
  void aSilentScriptSaysSoAndHasOnlyItsOwnTabs() throws Exception {
    assertThat(onPage(SampleScripts.silent("s"), "#run-training", page -> {}))
        .contains("No contact with s", "Training", "Network", "Files")
        .doesNotContain("Result", "Try it", "Use", "Epoch", "Ranks");
    assertThat(master.requests()).noneMatch(request -> request.contains("clone"));
  }

  @Test
  void theTabNetworkShowsHowToGetLayers() throws Exception {
    assertThat(onPage(SampleScripts.run("s", RunState.SUCCEEDED), "#run-network", page -> {}))
        .contains("trainyard run -- python train.py");
  }

  @Test
  void aFindingHasNoButtons() throws Exception {
    Finding finding =
        new Finding(
            "NEW", List.of(), "The rate is too high.", Remedy.steer(Map.of("learningRate", 0.01)));
    findings.add(finding);

    assertThat(onPage(SampleScripts.run("s", RunState.RUNNING), "#run-training", page -> {}))
        .contains("The rate is too high.")
        .doesNotContain("Change it in this run", "Start a new run with this change");
  }

  @Test
  void saysWhereTheFilesAreThatTheRunLacks() throws Exception {
    UnsentFiles unsent =
        new UnsentFiles(
            "lab", "/scripts/" + "s".repeat(70), 3, 3_000_000, List.of("last.pt", ".env"));
    RunView run =
        SampleScripts.run(
            "s", RunState.SUCCEEDED, json -> json.withObject("/script").putPOJO("unsent", unsent));

    onPage(
        run,
        "#run-files",
        page ->
            assertThat(((Label) page.lookup("#unsent-files")).getText())
                .startsWith("3 files with 3")
                .endsWith(
                    "stayed on lab, in /scripts/" + "s".repeat(70) + ": last.pt, .env and 1 more"));
  }

  @Test
  void savesAFile() throws Exception {
    byte[] weights = {1, 2, 3};
    String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(weights));
    master.on(Route.SCRIPT_FILE.path().replaceFirst("\\{.*}", "s"), weights);
    RunView run =
        SampleScripts.run(
            "s",
            RunState.SUCCEEDED,
            json -> {
              json.withArray("/script/files")
                  .addPOJO(new ScriptFile("out/best.pt", hash, weights.length, null));
            });

    onPage(
        run,
        "#run-files",
        page -> {
          page.applyCss();
          ((Button) page.lookup("#save-file")).fire();
        });

    assertThat(folder.resolve("best.pt")).hasBinaryContent(weights);
  }

  @Test
  void saveAllTakesANewFolderAndTheNewestVersionOfAReplacedFile() throws Exception {
    byte[] weights = {1, 2, 3};
    String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(weights));
    var versions = List.of("0".repeat(64), hash).iterator();
    master.on(RUN + "/file", weights);
    master.onEach(
        RUN,
        () ->
            SampleScripts.run(
                "s",
                RunState.RUNNING,
                json ->
                    json.withArray("/script/files")
                        .addPOJO(new ScriptFile("out/a.pt", versions.next(), 3, null))));
    Files.createDirectory(folder.resolve("train"));

    window
        .context(cluster, folder)
        .run(
            "",
            progress ->
                new ScriptDownloads(master.client(), "s").saveAll(folder, "train", progress),
            _ -> {});
    window.tasks().doAll();

    assertThat(folder.resolve("train-2/out/a.pt")).hasBinaryContent(weights);
  }

  @Test
  void onlyTextHasLinesInThePreviewEvenIfItsLastCharacterIsCut() {
    byte[] text = "a\n\tb€".getBytes(StandardCharsets.UTF_8);

    assertThat(FilePreview.lines(Arrays.copyOf(text, text.length - 1)))
        .containsExactly("a", "        b");
    assertThat(FilePreview.lines(new byte[] {(byte) 0x80, 2, 'a'})).isEmpty();
    assertThat(FilePreview.lines(new byte[] {'P', 'K', 0})).isEmpty();
  }

  @Test
  void manyMetricsHavePagesAndAFilter() throws Exception {
    Map<String, Double> values = new LinkedHashMap<>();
    IntStream.range(0, 500).forEach(i -> values.put("m" + i, i == 4 ? Double.NaN : i));
    RunTelemetry telemetry = new RunTelemetry();
    telemetry.metrics(List.of(SampleScripts.batch(1, 0, values)));

    List<List<String>> seen =
        WindowThread.get(() -> {
          try (ScriptChartsView charts = new ScriptChartsView(window.context(cluster, folder))) {
            charts.show(telemetry.script(), 0);
            ((Button) charts.lookup("#metrics-next")).fire();
            List<String> second = texts(charts);
            ((TextField) charts.lookup("#metrics-filter")).setText("M499");
            return List.of(second, texts(charts));
          }
        });

    assertThat(seen.get(0)).contains("5–8 of 500", "m4  NaN", "m7  7").doesNotContain("m0  0");
    assertThat(seen.get(1)).contains("1–1 of 1", "m499  499").doesNotContain("m7  7");
  }

  @Test
  void showsThePointsOfAnAttemptThatALaterOneHasReplaced() throws Exception {
    master.onQuery(
        RUN + "/metrics",
        _ ->
            new MetricHistory(
                "s", 0, List.of(SampleScripts.batch(1, 500, Map.of("f1", 7.0))), null));
    RunView run = SampleScripts.resumed("s");

    AttemptChoice.Shown shown =
        WindowThread.get(() -> {
          AttemptChoice choice = new AttemptChoice(window.context(cluster, folder));
          var _ = choice.follow(run, new ScriptCurves());
          assertThat(choice.isVisible()).isTrue();
          choice.getSelectionModel().select(1);
          window.tasks().doAll();
          return choice.follow(run, new ScriptCurves());
        });

    assertThat(master.query(RUN + "/metrics")).isEqualTo("attempt=1");
    assertThat(shown.curves().last("f1")).isEqualTo(7);
  }

  @Test
  void theDurationOfAResumedScriptLeavesOutThePause() {
    assertThat(SampleScripts.resumed("s").took()).isEqualTo(60 + 30);
  }

  @Test
  void theOnlyMetricGetsTheWholeWidth() throws Exception {
    RunTelemetry telemetry = new RunTelemetry();
    telemetry.metrics(List.of(SampleScripts.batch(1, 0, Map.of("loss", 1.0))));

    double width =
        WindowThread.get(() -> {
          try (ScriptChartsView charts = new ScriptChartsView(window.context(cluster, folder))) {
            charts.show(telemetry.script(), 0);
            charts.resize(1_000, 500);
            charts.layout();
            return charts.lookup(".metric-card").getLayoutBounds().getWidth();
          }
        });

    assertThat(width).isEqualTo(1_000);
  }

  @Test
  void theAxisOfALossFitsItsValues() {
    assertThat(MetricCard.config("loss", Double::toString).scale().linear(2, 3).from())
        .isEqualTo(1.95);
  }
}
