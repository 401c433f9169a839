package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkerFactsTest {
  private static final CodedReason STREAMED = CodedReason.of(ReasonCode.ONE_WORKER_STREAMED);
  private static final String WHY = "because the dataset does not fit into the memory of a worker";

  private final Translations texts = new Translations(Language.ENGLISH);

  @Test
  void tellsWhyOneWorkerTrainedARunAlthoughMoreWereRequested() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              json.putPOJO("workerLimit", STREAMED);
              json.withObject("/result").remove("workers");
            });

    assertThat(new WorkerFacts(texts, run, List.of()).workers()).hasValue("1, " + WHY);
  }

  @Test
  void namesTheThreadsOnlyIfTheWorkerSendsThem() {
    RunProgress released =
        new RunProgress("a", 1, RunProgress.Phase.TRAINING, 1, 2, 3, 4, null, null);

    assertThat(threads(released.withThreads(8))).hasValue("8");
    assertThat(threads(released)).isEmpty();
  }

  private Optional<String> threads(RunProgress progress) {
    RunView run = SampleRuns.run("a", RunState.RUNNING, json -> json.putPOJO("progress", progress));
    return new WorkerFacts(texts, run, List.of()).threads();
  }

  @Test
  void keepsEarlierNumbersOfWorkers() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              json.putPOJO("workerLimit", STREAMED);
              json.withObject("/result")
                  .putPOJO(
                      "workers",
                      List.of(new WorkerCountChange(1, 2), new WorkerCountChange(300, 1)));
            });

    assertThat(new WorkerFacts(texts, run, List.of()).workers().orElseThrow())
        .startsWith("2, 1 ")
        .contains("300")
        .endsWith(", " + WHY);
  }

  @Test
  void countsNoWorkerThatIsMissing() {
    RunView both = learnedBy("worker-1", "worker-2");

    assertThat(said(both)).containsExactly("2", "2 workers, peak 500");
    assertThat(said(both, "worker-1")).containsExactly("1 of 2", "peak 500");
    assertThat(said(learnedBy("worker-2"))).containsExactly("1 of 2", "peak 500");
    assertThat(new WorkerFacts(texts, both, List.of("worker-1")).speeds())
        .containsOnlyKeys("worker-2");
  }

  private static RunView learnedBy(String... names) {
    RunWorkers workers =
        new RunWorkers(2, 0, Stream.of(names).map(name -> new WorkerSpeed(name, 250)).toList());
    RunProgress progress =
        new RunProgress("a", 1, RunProgress.Phase.TRAINING, 1, 2, 3, 4, null, null, workers);
    return SampleRuns.run(
        "a", RunState.RUNNING, json -> json.putPOJO("progress", progress).remove("result"));
  }

  /** What the details and the key figures say about the workers. */
  private List<String> said(RunView run, String... lost) {
    RunTelemetry telemetry = new RunTelemetry();
    telemetry.metrics(
        List.of(
            new Metric.Iteration(
                "a", 1, 1, "worker-2", 1, 2, 3, 4, 0.5, 500, Instant.EPOCH, 2, null, null, null)));
    return List.of(
        new WorkerFacts(texts, run, List.of(lost)).workers().orElseThrow(),
        new RunKeyFigures(texts, run, telemetry, Instant.EPOCH, List.of(lost))
            .all()
            .get(3)
            .caption());
  }
}
