package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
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

    assertThat(new WorkerFacts(texts, run).workers()).hasValue("1, " + WHY);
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
    return new WorkerFacts(texts, run).threads();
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

    assertThat(new WorkerFacts(texts, run).workers().orElseThrow())
        .startsWith("2, 1 ")
        .contains("300")
        .endsWith(", " + WHY);
  }
}
