package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.Mode;
import io.trainyard.acceptance.OwnCluster;
import io.trainyard.acceptance.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The power fails at the moment when a run ends. */
@OwnCluster
@Tag("fault")
@Tag("embedded")
class PowerCutIT {
  @TempDir Path temp;

  @ParameterizedTest
  @MethodSource(Mode.TESTED)
  void aFinishedRunStillHasItsModelAndItsDataset(Mode mode) {
    try (PowerCutDisk disk = PowerCutDisk.mount(temp);
        TestCluster cluster = startOn(disk, mode)) {
      cluster.storeSmallDigits();
      cluster.succeed("train", "mlp", "--dataset", SmallDigitsDataset.NAME, "--epochs", "1");

      new ClusterProcesses(cluster.home()).killAll();
      disk.cutPower();

      if (mode == Mode.EMBEDDED) {
        cluster.succeed("start");
      } else {
        cluster.succeed("up", "--detach", "--workers", "1");
      }
      assertThat(cluster.getJson("/api/v1/runs").at("/runs/0/state").asText())
          .isEqualTo("SUCCEEDED");
      cluster.succeed("model", "download", "last", "-o", temp.resolve("model.zip").toString());
      String data = temp.resolve("data.zip").toString();
      cluster.succeed("export", "--dataset", SmallDigitsDataset.NAME, "-o", data);
      cluster.succeed("audit");
    }
  }

  private static TestCluster startOn(PowerCutDisk disk, Mode mode) {
    if (mode == Mode.EMBEDDED) {
      return TestCluster.embedded(disk.folder(), Map.of());
    }
    TestCluster cluster =
        TestCluster.start(disk.folder(), Map.of("TRAINYARD_PORTS", "any"), "--workers", "1");
    // Kafka does not flush some of the files that it creates at its first start.
    disk.flush();
    return cluster;
  }
}
