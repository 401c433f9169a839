package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.cluster.Health;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The disk with the files of a worker or a broker is full. */
@Tag("fault")
class DiskFullIT extends FaultTest {
  private static final int SUBMISSIONS = 10;

  @Test
  void aWorkerTrainsSavesAndStartsOnAFullDisk() {
    FaultMeasurement measurement = new FaultMeasurement("full disk of a worker");
    String name = "worker-without-disk";
    Path folder = UnsupervisedNode.folder(cluster, name);
    try (LimitedDisk disk = LimitedDisk.mount(folder, 16)) {
      String run;
      try (UnsupervisedNode worker = UnsupervisedNode.worker(cluster, name, Map.of())) {
        run = startRunOn(worker);
        disk.fill();
        long saved = FaultTestCluster.checkpointIteration(cluster.runs().find(run));
        cluster.awaitRun(
            run,
            view -> FaultTestCluster.checkpointIteration(view) > saved,
            FaultTestCluster.TIMEOUT);
        assertThat(cluster.finishAfterEpoch(run).attempts()).as("attempts").hasSize(1);
      }
      disk.fill();
      try (UnsupervisedNode restarted = UnsupervisedNode.worker(cluster, name, Map.of())) {
        run = startRunOn(restarted);
        assertThat(cluster.finishAfterEpoch(run).attempts()).hasSize(1);
      }
      measurement.print("completed runs", 2);
    }
  }

  @Test
  void runsContinueOnTheOtherBrokersUntilThereIsSpace() {
    FaultMeasurement measurement = new FaultMeasurement("full disk of a broker");
    String broker = cluster.processes().namesStartingWith("kafka-").get(2);
    try (LimitedDisk disk =
        LimitedDisk.mount(cluster.cluster().home().resolve("small-disk"), 600)) {
      try {
        BrokerControl.configure(
            cluster, broker, current -> "log.dirs=" + disk.folder().resolve("log") + "\n");
        fillAndSubmit(measurement, disk, broker);
      } finally {
        Path original = cluster.cluster().home().resolve("box-full/data").resolve(broker);
        BrokerControl.configure(cluster, broker, current -> "log.dirs=" + original + "\n");
      }
    }
  }

  private void fillAndSubmit(FaultMeasurement measurement, LimitedDisk disk, String broker) {
    String training = submit(FaultTasks.large(null));
    cluster.awaitCheckpoint(training);
    int restarts = cluster.processes().restarts(broker);
    long moment = FaultMeasurement.now();
    disk.fill();
    await("the broker restarts")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() -> cluster.processes().restarts(broker) > restarts);
    measurement.print("the broker restarts after, ms", millis(moment));
    await("/health reports the problem")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() -> kafka().status() == Health.State.DEGRADED && kafka().why() != null);
    measurement.print("/health reports", Objects.requireNonNull(kafka().why()));

    String salt = "disk-" + System.nanoTime() + "-";
    List<String> runs =
        IntStream.range(0, SUBMISSIONS)
            .mapToObj(i -> submit(FaultTasks.brief(), salt + i))
            .toList();
    runs.forEach(this::assertSucceededAtFirstAttempt);
    measurement.print("runs completed meanwhile", runs.size());

    long emptied = FaultMeasurement.now();
    disk.empty();
    cluster.processes().awaitAllUp();
    BrokerControl.awaitAllReplicas(cluster);
    measurement.print("all partitions are replicated after there is space, ms", millis(emptied));
    assertThat(cluster.finishAfterEpoch(training).attempts())
        .as("attempts of the long run")
        .hasSize(1);
  }

  private static long millis(long moment) {
    return FaultMeasurement.since(moment).toMillis();
  }

  private Health.Dependency kafka() {
    return cluster.health("kafka");
  }
}
