package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two masters work on the same journal, and are frozen in turn. */
@Tag("fault")
class TwoMastersIT extends FaultTest {
  private static final int SUBMISSIONS = 4;
  private static final Duration FREEZE = Duration.ofSeconds(20);

  @Test
  void noWorkerLosesItsRunAndNoRunIsDuplicated() {
    FaultMeasurement measurement = new FaultMeasurement("two masters");
    String training = submit(FaultTasks.endless());
    RunView before = cluster.awaitCheckpoint(training);
    try (UnsupervisedNode second = UnsupervisedNode.master(cluster, "master-2", Map.of())) {
      List<String> both = submitToBoth(second, "both-");
      both.forEach(this::assertSucceededAtFirstAttempt);

      List<String> byTheSecond;
      try (ClusterProcesses.Frozen frozen = cluster.processes().freeze("master-1")) {
        byTheSecond = submitAllTo(second, "without-the-first-");
        awaitFreeze();
      }
      // A master that freezes between opening an attempt and sending its task lets it expire.
      byTheSecond.forEach(this::assertSucceededAtFirstAttempt);
      List<String> byTheFirst;
      try (ClusterProcesses.Frozen frozen = second.freeze()) {
        byTheFirst = submitToFirst("without-the-second-");
        awaitFreeze();
      }
      byTheFirst.forEach(this::assertSucceededAtFirstAttempt);
      List<String> after = submitToBoth(second, "both-again-");
      after.forEach(this::assertSucceededAtFirstAttempt);

      RunView same = second.client().runs().find(training);
      assertThat(same.attempts()).as("attempts").hasSize(1);
      assertThat(same.worker()).isEqualTo(before.worker());
      assertThat(same.losses()).isZero();
      cluster.finishAfterEpoch(training);
      measurement.print("runs with one attempt each", both.size() * 2 + SUBMISSIONS * 2 + 1);
    }
  }

  private static void awaitFreeze() {
    long moment = FaultMeasurement.now();
    FaultMeasurement.awaitElapsed(moment, FREEZE);
  }

  /** Sends each submission to both masters with the same key; both must return the same run. */
  private List<String> submitToBoth(UnsupervisedNode second, String name) {
    return keys(name)
        .map(key -> {
          String run = submit(FaultTasks.brief(), key);
          String same = submitTo(second, key);
          assertThat(same).isEqualTo(run);
          return run;
        })
        .toList();
  }

  private List<String> submitToFirst(String name) {
    return keys(name).map(key -> submit(FaultTasks.brief(), key)).toList();
  }

  private List<String> submitAllTo(UnsupervisedNode master, String name) {
    return keys(name).map(key -> remember(submitTo(master, key))).toList();
  }

  private static String submitTo(UnsupervisedNode master, String key) {
    return master.client().runs().submit(ModelType.MLP, FaultTasks.brief(), key).runId();
  }

  private static Stream<String> keys(String name) {
    String salt = name + System.nanoTime() + "-";
    return IntStream.range(0, SUBMISSIONS).mapToObj(i -> salt + i);
  }
}
