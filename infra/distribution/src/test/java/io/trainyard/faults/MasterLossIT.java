package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The master is killed while a run trains, and while it accepts and dispatches runs. */
@Tag("fault")
@InBothModes
class MasterLossIT extends FaultTest {
  private static final int SUBMISSIONS = 8;
  private static final TaskRequest SHORT_TASK = FaultTasks.brief();

  MasterLossIT(Mode mode) {
    super(mode);
  }

  @Test
  void aRunContinuesWithoutTheMaster() {
    FaultMeasurement measurement = cluster.measure("master killed during a run");
    String run = submit(FaultTasks.endless());
    RunView before = cluster.awaitCheckpoint(run);

    List<LoadHistory.Sample> samples =
        await()
            .atMost(FaultTestCluster.TIMEOUT)
            .until(() -> load().samples(), all -> all.size() > 1);
    Instant killed = Instant.now();
    long moment = FaultMeasurement.now();
    cluster.processes().kill("master-1");

    RunView after =
        cluster.awaitRun(run, view -> hasNewerCheckpoint(view, before), FaultTestCluster.TIMEOUT);
    measurement.print("the master reports a new checkpoint after", FaultMeasurement.since(moment));
    assertThat(after.attempts()).hasSize(1);
    assertThat(after.worker()).isEqualTo(before.worker());
    assertThat(after.since()).isEqualTo(before.since());
    assertThat(after.losses()).isZero();
    // The kill may have come before the newest sample was saved.
    assertHistorySurvived(samples.get(samples.size() - 2), killed);
  }

  private void assertHistorySurvived(LoadHistory.Sample earlier, Instant killed) {
    await()
        .atMost(FaultTestCluster.TIMEOUT)
        .untilAsserted(() -> {
          LoadHistory load = load();
          LoadHistory.Period period = Objects.requireNonNull(load.period());
          assertThat(load.samples()).contains(earlier);
          assertThat(period.gaps()).anyMatch(gap -> gap.to().isAfter(killed));
          assertThat(period.events())
              .filteredOn(
                  event -> event.subject().equals("master-1") && event.since().isAfter(killed))
              .singleElement()
              .matches(event -> !event.isAlert());
        });
  }

  private LoadHistory load() {
    return cluster.client().cluster().loadOfService("master-1", 1);
  }

  private static boolean hasNewerCheckpoint(RunView now, RunView before) {
    return now.checkpoint() != null
        && now.checkpoint().iteration() > Objects.requireNonNull(before.checkpoint()).iteration();
  }

  @Test
  void noSubmissionIsLostOrDuplicated() throws InterruptedException {
    FaultMeasurement measurement = cluster.measure("master killed during submissions");
    String salt = "master-" + System.nanoTime() + "-";
    List<String> keys = IntStream.range(0, SUBMISSIONS).mapToObj(i -> salt + i).toList();
    Map<String, String> accepted = new ConcurrentHashMap<>();
    ExecutorService users = Executors.newFixedThreadPool(2);
    try {
      keys.forEach(key -> users.execute(() -> accepted.put(key, submit(SHORT_TASK, key))));
      // Now the master dispatches the first runs while it accepts the next ones.
      await().atMost(FaultTestCluster.TIMEOUT).until(() -> accepted.size() >= 2);
      cluster.processes().kill("master-1");
    } finally {
      users.shutdown();
      assertThat(users.awaitTermination(4, TimeUnit.MINUTES)).isTrue();
    }
    measurement.print("accepted in time", accepted.size() + " of " + SUBMISSIONS);

    Map<String, String> runs = new ConcurrentHashMap<>();
    keys.forEach(key -> runs.put(key, submitUntilAccepted(SHORT_TASK, key)));
    assertThat(runs).containsAllEntriesOf(accepted);
    assertThat(runs.values()).doesNotHaveDuplicates();
    runs.values()
        .forEach(run -> assertThat(cluster.awaitEnd(run).state()).isEqualTo(RunState.SUCCEEDED));
  }
}
