package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.TestCluster;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one disk of the embedded mode is full while a run trains. {@link DiskFullIT} has several. */
@Tag("fault")
@Tag("embedded")
class DiskFullEmbeddedIT {

  /** The master takes no upload that would leave less than 2,000 MB. */
  private static final int MEGABYTES = 3_000;

  @TempDir Path temp;

  @Test
  void writesAreRefusedAndTheRunEndsWithTheSameModelWhenThereIsSpace() {
    try (LimitedDisk disk = LimitedDisk.mount(temp.resolve("disk"), MEGABYTES);
        TestCluster home = TestCluster.embedded(disk.folder(), Map.of())) {
      FaultTestCluster cluster = new FaultTestCluster(home);
      ReferenceRun reference = cluster.referenceRun(null);
      String run = cluster.submit(reference.task());
      List<String> runs = runIds(cluster);
      cluster.awaitFirstCheckpoint(run);

      try (SlowedProcess slow = new SlowedProcess(cluster.processes(), "worker-1")) {
        disk.fill();
        assertThat(cluster.runs().find(run).state())
            .as("the run meets the full disk")
            .isEqualTo(RunState.RUNNING);
      }
      try {
        assertRefusesWrites(cluster);
        assertThat(runIds(cluster))
            .as("reading works")
            .contains(run, reference.end().runId())
            .isEqualTo(runs);
      } finally {
        disk.empty();
      }

      RunView end = cluster.awaitEnd(run);
      assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
      assertThat(FaultTestCluster.modelOf(end)).isEqualTo(reference.model());
      cluster.client().datasets().add(upload(), (sent, of) -> {});
      // The master repeats its last answer for a second, and calls a slow check DEGRADED.
      await("/health reports that the problem is over")
          .atMost(FaultTestCluster.TIMEOUT)
          .until(() -> cluster.health("storage"), now -> now.status() == Health.State.UP);
      new ClusterInvariants(cluster).check(List.of(run));
      home.succeed("audit");
    }
  }

  @Test
  void aStartEndsAndSaysWhy() {
    try (LimitedDisk disk = LimitedDisk.mount(temp.resolve("disk"), 300);
        TestCluster home = TestCluster.embedded(disk.folder(), Map.of())) {
      home.succeed("down");
      disk.fill();

      assertThat(home.trainyard("runs").err()).contains("cannot start", "No space left");

      home.succeed("down");
      disk.empty();
      home.succeed("runs");
    }
  }

  private void assertRefusesWrites(FaultTestCluster cluster) {
    FaultMeasurement measurement = cluster.measure("full disk");
    long moment = FaultMeasurement.now();
    assertThatThrownBy(() -> cluster.client().datasets().add(upload(), (sent, of) -> {}))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("has 0 MB free");
    // The database can write for a while into the space that its log has already.
    Health.Dependency storage =
        await("/health reports the problem")
            .atMost(FaultTestCluster.TIMEOUT)
            .until(() -> cluster.health("storage"), now -> now.status() == Health.State.DOWN);
    measurement.print("/health reports it after, ms", FaultMeasurement.since(moment).toMillis());
    assertThat(storage.why()).contains("the disk is full");
  }

  private static List<String> runIds(FaultTestCluster cluster) {
    return cluster.runs().list(RunQuery.all(10)).runs().stream().map(RunView::runId).toList();
  }

  private NewDataset upload() {
    return SmallDigitsDataset.in(temp.resolve("more"), "more-digits", 2_000, 23);
  }
}
