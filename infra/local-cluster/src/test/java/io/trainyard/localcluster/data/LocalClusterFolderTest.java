package io.trainyard.localcluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Topology;
import io.trainyard.system.file.PatientFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterFolderTest {
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-02-03T04:05:06Z"), ZoneOffset.UTC);

  @TempDir Path home;

  @Test
  void keepsDataOfTheSameConfiguration() throws Exception {
    LocalClusterFolder folder = new LocalClusterFolder(home.resolve("box-default"));
    assertThat(folder.prepare(DataLayoutFingerprint.of(Topology.standard()), CLOCK)).isEmpty();
    Files.writeString(folder.root().resolve("data/x"), "precious");
    Files.writeString(folder.scratch().resolve("y"), "left over");

    assertThat(folder.prepare(DataLayoutFingerprint.of(Topology.standard().withWorkers(7)), CLOCK))
        .isEmpty();

    assertThat(folder.root().resolve("data/x")).hasContent("precious");
    assertThat(folder.scratch()).isEmptyDirectory();
  }

  @Test
  void movesDataOfAnotherConfigurationAside() throws Exception {
    LocalClusterFolder folder = new LocalClusterFolder(home.resolve("box-default"));
    folder.prepare(DataLayoutFingerprint.of(Topology.standard()), CLOCK);
    Files.writeString(folder.root().resolve("data/x"), "precious");

    Path aside = folder.prepare(new DataLayoutFingerprint("another ring\n"), CLOCK).orElseThrow();

    assertThat(aside).isEqualTo(home.resolve("box-default.old-20260203-040506"));
    assertThat(aside.resolve("data/x")).hasContent("precious");
    assertThat(folder.root().resolve("data")).isEmptyDirectory();
  }

  @Test
  void theFingerprintDependsOnTheDataLayoutOnly() {
    DataLayoutFingerprint standard = DataLayoutFingerprint.of(Topology.standard());

    assertThat(DataLayoutFingerprint.of(Topology.full())).isNotEqualTo(standard);
    assertThat(DataLayoutFingerprint.of(Topology.standard().withWorkers(5))).isEqualTo(standard);
    assertThat(DataLayoutFingerprint.of(Topology.standard().withoutNodes())).isEqualTo(standard);
  }

  @Test
  void keepsTheClusterIdOfKafka() throws Exception {
    LocalClusterFolder folder = new LocalClusterFolder(home.resolve("box-default"));
    folder.prepare(DataLayoutFingerprint.of(Topology.standard()), CLOCK);

    String id = folder.kafkaClusterId();

    assertThat(id).hasSize(22).doesNotStartWith("-");
    assertThat(folder.kafkaClusterId()).isEqualTo(id);
  }

  @Test
  void deletesAFolderWithoutFollowingLinks() throws Exception {
    Path outside = Files.writeString(home.resolve("outside"), "stays");
    Path tree = Files.createDirectories(home.resolve("tree/inner"));
    Files.createSymbolicLink(tree.resolve("link"), outside);
    Files.createSymbolicLink(tree.resolve("folder"), home);

    PatientFiles.deleteTree(home.resolve("tree"));

    assertThat(home.resolve("tree")).doesNotExist();
    assertThat(outside).hasContent("stays");
  }
}
