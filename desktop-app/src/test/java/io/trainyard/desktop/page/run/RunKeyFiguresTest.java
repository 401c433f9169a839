package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.chart.ChartFlag;
import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.RunKeyFigures.KeyFigure;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.runs.RemainingTime;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class RunKeyFiguresTest {
  private final Translations translations = new Translations(Language.ENGLISH);
  private final RunTelemetry telemetry = new RunTelemetry();

  @Test
  void theRemainingTimeBeginsWithTheEstimateOfTheMaster() {
    telemetry.expect(Duration.ofHours(8));
    telemetry.metrics(
        ExampleRun.metrics().metrics().stream().filter(m -> m.iteration() <= 20).toList());
    RunProgress progress =
        RunProgress.ofOneWorker(
            "a",
            1,
            RunProgress.Phase.TRAINING,
            1,
            SampleRuns.run("a", RunState.RUNNING).training().hyperparameters().epochs(),
            20,
            2_580,
            null,
            null);
    RunView run = SampleRuns.run("a", RunState.RUNNING, json -> json.putPOJO("progress", progress));

    assertThat(RemainingTime.of(run, telemetry).orElseThrow())
        .isBetween(Duration.ofMinutes(460), Duration.ofHours(8));
  }

  @Test
  void aCancelledRunWithoutACheckpointShowsHowFarItCame() {
    telemetry.metrics(
        ExampleRun.metrics().metrics().stream().filter(m -> m.iteration() <= 1_290).toList());
    RunView run =
        SampleRuns.run(
            "a",
            RunState.CANCELLED,
            json -> json.remove(List.of("checkpoint", "progress", "result")));

    var figures = new RunKeyFigures(translations, run, telemetry, Instant.EPOCH, List.of());

    assertThat(figures.all().get(0).caption()).matches("50.%.done");
  }

  @Test
  void moreEpochsThanExpectedDoNotProlongATimeBudget() {
    telemetry.expect(Duration.ofMinutes(30));
    telemetry.metrics(
        ExampleRun.metrics().metrics().stream().filter(m -> m.iteration() <= 20).toList());
    RunProgress progress =
        RunProgress.ofOneWorker("a", 1, RunProgress.Phase.TRAINING, 1, 60, 20, 25_800, null, null);
    RunView run =
        SampleRuns.run(
            "a",
            RunState.RUNNING,
            json -> {
              json.putPOJO("progress", progress).putNull("result").putArray("steering");
              json.withObject("/hyperparameters").put("time", "30m").put("epochs", 6);
            });
    var figures = new RunKeyFigures(translations, run, telemetry, Instant.EPOCH, List.of());

    assertThat(RemainingTime.of(run, telemetry).orElseThrow())
        .isBetween(Duration.ofMinutes(28), Duration.ofMinutes(31));
    assertThat(value(figures, "Epoch")).endsWith(" of ≈60");
    assertThat(TrainCommandLine.of(run)).contains("--time 30m").doesNotContain("--epochs");
  }

  @Test
  void showsProgressAndRemainingTimeOfARunningRun() {
    List<Metric> half =
        ExampleRun.metrics().metrics().stream().filter(m -> m.iteration() <= 1_290).toList();
    telemetry.metrics(half);

    RunKeyFigures figures = figures(RunState.RUNNING);
    RunProgress progress =
        RunProgress.ofOneWorker("a", 1, RunProgress.Phase.TRAINING, 3, 6, 1_290, 2_580, null, null);
    RunView reported =
        SampleRuns.run("a", RunState.RUNNING, json -> json.putPOJO("progress", progress));

    assertThat(value(figures, "Epoch")).isEqualTo("3 of 6");
    figures = new RunKeyFigures(translations, reported, telemetry, Instant.EPOCH, List.of());
    assertThat(figures.all().get(0).caption()).startsWith("50 %");
    // 1,290 iterations of 70 ms, whatever the speed of the last one
    assertThat(value(figures, "Remaining")).isEqualTo("1 m 30 s");
  }

  @Test
  void showsTheReportedProgressUntilTheMetricsAreLoaded() {
    RunKeyFigures figures = longRun(400_000);

    assertThat(value(figures, "Training loss")).isEqualTo("0.125");
    assertThat(value(figures, "Items/s")).isEqualTo("3,500");
  }

  @Test
  void theChartsOfALongRunBeginWithAPartOfTheAxis() {
    assertThat(longRun(20_000_000).axisEnd()).isEqualTo(40_000_000);
    assertThat(longRun(400_000).axisEnd()).isEqualTo(2_500_000);
    assertThat(longRun(1).axisEnd()).isBetween(20_000.0, 40_000.0);
    assertThat(figures(RunState.SUCCEEDED).axisEnd()).isNaN();
  }

  /** A run of 40 million iterations whose metrics are not loaded yet. */
  private RunKeyFigures longRun(long iteration) {
    RunProgress progress =
        SampleRecords.runProgress(
            "a",
            1,
            RunProgress.Phase.TRAINING,
            62,
            10_000,
            iteration,
            40_000_000,
            0.125,
            3_500.0,
            null);
    RunView run =
        SampleRuns.run(
            "a",
            RunState.RUNNING,
            json -> json.putPOJO("progress", progress).remove(List.of("result", "endedAt")));
    return new RunKeyFigures(
        translations, run, telemetry, ExampleRun.STARTED.plusSeconds(90), List.of());
  }

  @Test
  void showsTheResultOfAFinishedRun() {
    telemetry.metrics(ExampleRun.metrics().metrics());

    RunKeyFigures figures = figures(RunState.SUCCEEDED);

    assertThat(value(figures, "Duration")).isEqualTo("3 m 10 s");
    assertThat(value(figures, "Items/s")).isEqualTo("2,391");
    assertThat(figures.all()).anyMatch(f -> f.caption().equals("1 worker lost"));
  }

  @Test
  void theFigureOfAFinishedRunIsWhatToExpectAndNotItsValidationScore() {
    telemetry.metrics(ExampleRun.metrics().metrics());
    RunView run = SampleRuns.estimated("a", 0.612, 0.65);

    assertThat(new RunKeyFigures(translations, run, telemetry, Instant.EPOCH, List.of()).all())
        .contains(new RunKeyFigures.KeyFigure("Expected accuracy", "61 %", "baseline: 50 %"));
  }

  @Test
  void saysThatARunStoppedEarly() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              json.withObject("/hyperparameters").put("epochs", 20).put("patience", 3);
              json.withObject("/result").put("epochs", 8);
            });

    RunKeyFigures figures =
        new RunKeyFigures(
            translations, run, telemetry, ExampleRun.STARTED.plusSeconds(90), List.of());

    assertThat(figures.all()).contains(new KeyFigure("Epoch", "8 of 20", "stopped early"));
  }

  @Test
  void countsAnEpochThatBeganWhileFewerWereRequested() {
    telemetry.metrics(
        ExampleRun.metrics().metrics().stream().filter(m -> m.iteration() <= 700).toList());
    RunView run =
        SampleRuns.run(
            "a",
            RunState.RUNNING,
            json ->
                json.putPOJO(
                    "steering",
                    List.of(new Steering(SteerKey.EPOCHS, 1, 7, ExampleRun.STARTED, 440L))));

    RunKeyFigures figures =
        new RunKeyFigures(
            translations, run, telemetry, ExampleRun.STARTED.plusSeconds(90), List.of());

    assertThat(value(figures, "Epoch")).isEqualTo("2 of 2");
  }

  @Test
  void showsADashForUnknownValues() {
    assertThat(value(figures(RunState.QUEUED), "Training loss")).isEqualTo("–");
    assertThat(value(figures(RunState.QUEUED), "Remaining")).isEqualTo("–");
  }

  @Test
  void dropsMetricsThatALaterAttemptRepeats() {
    telemetry.metrics(ExampleRun.metrics().metrics());
    int before = telemetry.trainingLoss().size();
    Metric late =
        SampleRecords.iteration(
            ExampleRun.ID, 1, 9_999, "w", 3, 6, 1_105, 2_580, 9, 1, ExampleRun.STARTED);
    telemetry.updateAttempts(ExampleRun.run(RunState.RUNNING).attempts());

    telemetry.metrics(List.of(late));

    assertThat(telemetry.trainingLoss().size()).isEqualTo(before);
  }

  @Test
  void marksLostWorkersChangedSettingsAndCheckpoints() {
    List<ChartFlag> chartFlags =
        new RunChartFlags(translations)
            .of(
                ExampleRun.run(RunState.RUNNING),
                Map.of(430L, ExampleRun.STARTED, 860L, ExampleRun.STARTED));

    assertThat(chartFlags)
        .extracting(ChartFlag::iteration, ChartFlag::text)
        .containsExactlyInAnyOrder(
            Tuple.tuple(1_100L, "worker-2 lost → attempt 2"),
            Tuple.tuple(1_700L, "learning rate 0.001 → 0.0005"),
            Tuple.tuple(430L, ""),
            Tuple.tuple(860L, ""));
  }

  private RunKeyFigures figures(RunState state) {
    return new RunKeyFigures(
        translations,
        ExampleRun.run(state),
        telemetry,
        ExampleRun.STARTED.plusSeconds(90),
        List.of());
  }

  private static String value(RunKeyFigures figures, String title) {
    return figures.all().stream()
        .filter(keyFigure -> keyFigure.title().equals(title))
        .findFirst()
        .orElseThrow()
        .value();
  }

  @Test
  void countsNoWorkerThatIsLost() {
    List<WorkerSpeed> speeds = List.of(new WorkerSpeed("a", 250), new WorkerSpeed("b", 250));
    RunProgress progress =
        SampleRecords.runProgress(
            "a",
            1,
            RunProgress.Phase.TRAINING,
            1,
            2,
            3,
            4,
            null,
            null,
            RunWorkers.unlimited(2, 0, speeds));
    RunView shared =
        SampleRuns.run(
            "a", RunState.RUNNING, json -> json.putPOJO("progress", progress).remove("result"));
    RunTelemetry reported = new RunTelemetry();
    reported.metrics(
        List.of(
            new Metric.Iteration(
                "a",
                1,
                1,
                "b",
                1,
                2,
                3,
                4,
                0.5,
                500,
                Instant.EPOCH,
                2,
                null,
                null,
                null,
                null,
                null,
                null,
                null)));
    Translations english = new Translations(Language.ENGLISH);

    assertThat(List.of(List.<String>of(), List.of("a")))
        .map(lost -> new RunKeyFigures(english, shared, reported, Instant.EPOCH, lost))
        .map(figures -> figures.all().get(3).caption())
        .containsExactly("2 workers, peak 500", "peak 500");
  }
}
