package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A run of an MLP without faults. A fault needs some seconds to hit a run, so a fixed number of
 * epochs would be too few for a fast computer, or waste minutes of a slow one.
 */
record ReferenceRun(TaskRequest task, int epochs, RunView end) {
  /** Trains the least number of epochs, and more if those take less than the time. */
  static ReferenceRun lasting(
      Duration time, int leastEpochs, IntFunction<TaskRequest> ofEpochs, RunsClient runs) {
    ReferenceRun shortest = train(leastEpochs, ofEpochs, runs);
    int needed = (int) Math.ceil(time.toMillis() / 1000.0 / shortest.epochSeconds(runs));
    return needed <= leastEpochs ? shortest : train(needed, ofEpochs, runs);
  }

  /** The id of its model, which is the hash of the file. */
  String model() {
    return FaultTestCluster.modelOf(end);
  }

  private static ReferenceRun train(
      int epochs, IntFunction<TaskRequest> ofEpochs, RunsClient runs) {
    TaskRequest task = ofEpochs.apply(epochs);
    String run = runs.submit(ModelType.MLP, task).runId();
    RunView end =
        await()
            .atMost(FaultTestCluster.TIMEOUT)
            .pollInterval(FaultTestCluster.POLLS)
            .until(() -> runs.find(run), view -> view.state().isTerminal());
    assertThat(end.result()).as(end.reason()).isNotNull();
    return new ReferenceRun(task, epochs, end);
  }

  /** The shortest, because a stall or a cold JVM would make the run too short for a fault. */
  private double epochSeconds(RunsClient runs) {
    List<Metric.Epoch> all =
        await()
            .until(
                () -> FaultTestCluster.epochs(runs, end.runId()),
                stored -> stored.size() == epochs);
    return all.stream().mapToDouble(Metric.Epoch::seconds).min().orElseThrow();
  }
}
