package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.ServiceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does what docs/operate/backup.md tells an operator to do, with its own words. It leaves the
 * shared cluster with one worker, so it follows the classes that need two.
 */
@OwnCluster(OwnCluster.SHARED)
@ClassPosition(ClusterOrder.LAST - 1)
@Tag("long")
class BackupIT {
  private static final Path PAGE = Path.of("../../docs/operate/backup.md");
  private static final String DATASET = TinyDataset.TABLE.name();

  @Test
  void theRestoreBringsBackWhatTheBackupSaved(@TempDir Path folder) throws IOException {
    TestCluster cluster = TestCluster.sharedCluster();
    // Each worker would start again after the backup and after the restore.
    if (cluster.services(ServiceKind.WORKER).size() > 1) {
      cluster.succeed("worker", "remove", "worker-2");
    }
    TinyDataset.TABLE.storeIn(cluster, folder);
    String file = folder.resolve("backup.zip").toString();
    assertThat(Files.readString(PAGE)).contains("trainyard backup FILE", "trainyard restore FILE");

    assertThat(cluster.succeed("backup", file).out()).startsWith("Backing up ");
    cluster.succeed("dataset", "rm", DATASET);
    assertThat(cluster.succeed("dataset", "list").out()).doesNotContain(DATASET);
    cluster.succeed("restore", file, "--yes");

    assertThat(cluster.succeed("dataset", "list").out()).contains(DATASET);
    assertThat(cluster.succeed("storage", "--json").json().at("/bytes/DATASETS").asLong())
        .isPositive();
  }

  @Test
  void theUpgradeOfAnArchiveOnlyStopsAndStarts() throws IOException {
    String row =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("| archive |"))
            .findFirst()
            .orElseThrow();
    List<String> commands =
        Pattern.compile("`(.*?)`").matcher(row).results().map(found -> found.group(1)).toList();

    assertThat(commands).containsExactly("trainyard down", "trainyard start");
  }
}
