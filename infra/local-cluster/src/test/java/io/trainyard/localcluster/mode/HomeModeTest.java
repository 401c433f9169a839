package io.trainyard.localcluster.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.running.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeModeTest extends HomeFixture {
  private static final long GB = 1_000_000_000L;

  @Test
  void aHomeHasTheFirstModeWithData() throws IOException {
    assertThat(mode().topology()).isEqualTo(Topology.embedded());
    assertThat(mode().startsForReading()).isFalse();
    fill(Topology.full(), "");
    assertThat(mode().topology()).isEqualTo(Topology.full());
    fill(Topology.standard(), "");
    assertThat(mode().topology()).isEqualTo(Topology.standard());
    assertThat(mode().startsForReading()).isFalse();
    fill(Topology.embedded(), "");
    assertThat(mode().topology()).isEqualTo(Topology.embedded());
    assertThat(mode().startsForReading()).isTrue();
    assertThat(mode().plan().source()).isNull();
    Files.createFile(fill(Topology.joined(2), "").joinedClusterFile());
    assertThat(mode().topology().isJoined()).isTrue();
    assertThat(mode().startsForReading()).isFalse();
  }

  @Test
  void dataMovesOnlyIntoAnEmptyOtherModeWithAMaster() throws IOException {
    fill(Topology.embedded(), "");

    assertThat(mode().plan(Topology.standard().withWorkers(3)).source())
        .isEqualTo(Topology.embedded());
    assertThat(mode().plan(Topology.full()).source()).isEqualTo(Topology.embedded());
    assertThat(mode().plan(Topology.full()).notes()).isEmpty();
    assertThat(mode().plan(Topology.embedded()).source()).isNull();
    assertThat(mode().plan(Topology.standard().withoutNodes()).source()).isNull();
  }

  @Test
  void oneClusterDoesNotMoveIntoTheOther() throws IOException {
    fill(Topology.full(), "");

    assertThat(mode().plan(Topology.standard()).source()).isNull();
    assertThat(mode().plan(Topology.embedded()).services()).isEqualTo(Topology.full());
  }

  @Test
  void namesTheCommandForEachSideIfBothHaveData() throws IOException {
    fill(Topology.embedded(), "");
    fill(Topology.standard(), "");

    StartPlan plan = mode().plan(Topology.standard());

    assertThat(plan.source()).isNull();
    assertThat(plan.notes())
        .singleElement()
        .asString()
        .contains(
            "also has data of the embedded mode",
            "`trainyard --cluster embedded up`",
            "`trainyard up`");
    assertThat(mode().plan().notes())
        .singleElement()
        .asString()
        .contains("also has data of the default local cluster");
  }

  @ParameterizedTest
  @CsvSource({"OneDrive, 1", "OneDrive - Uni Bonn, 1", "OneDriveBackup, 0"})
  void theFirstStartWarnsOfAHomeInOneDrive(String name, int notes) {
    HomeMode mode = new HomeMode(TrainyardHome.open(folder.resolve(name + "/home")), () -> false);

    assertThat(mode.plan().notes()).hasSize(notes);
  }

  @Test
  void aNewHomeOnANetworkDriveGetsAClusterAndRefusesTheEmbeddedMode() {
    HomeMode remote = new HomeMode(home(), () -> true);

    assertThat(remote.plan().topology()).isEqualTo(Topology.standard());
    assertThat(remote.plan().notes()).singleElement().asString().contains("network drive");
    assertThatCode(remote.plan()::check).doesNotThrowAnyException();
    assertThatThrownBy(remote.plan(Topology.embedded())::check)
        .hasMessageContaining("network drive")
        .hasMessageContaining("TRAINYARD_HOME");
  }

  @ParameterizedTest
  @CsvSource({
    "/home, nfs4, true", "/Volumes/a, smbfs, true", "/a, fuse.sshfs, true", "/mnt/c, 9p, true",
    "\\\\server\\ada, NTFS, true", "C:\\ada, NTFS, false", "/nfs, ext4, false",
        "/a, fuseblk, false",
    "/a, apfs, false", "/a, overlay, false"
  })
  void recognisesNetworkDrives(String path, String fileSystem, boolean remote) {
    assertThat(NetworkDrive.isRemote(path, fileSystem)).isEqualTo(remote);
  }

  @Test
  void aMoveNeedsSpaceForEachCopy() throws IOException {
    fill(Topology.embedded(), "x".repeat(1000));

    assertThatCode(() -> mode().plan(Topology.standard()).check(GB + 2000))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> mode().plan(Topology.full()).check(GB + 2000))
        .hasMessageContaining("free space");
    assertThatCode(() -> mode().plan().check(0)).doesNotThrowAnyException();
  }

  @Test
  void aSharedClusterDoesNotMove() throws IOException {
    Files.createFile(fill(Topology.standard(), "").sharedClusterFile());

    assertThatThrownBy(mode().plan(Topology.embedded())::check)
        .hasMessageContaining("trainyard unshare");
  }

  @Test
  void aFailedFirstStartLeavesTheHomeNewAndALaterOneKeepsTheData() throws IOException {
    RequestedPorts unknown = RequestedPorts.parse("kafka-7=9192");
    ThrowingCallable start =
        () -> LocalCluster.start(home(), Topology.standard(), unknown, Installation.find());

    assertThatThrownBy(start).hasMessageContaining("no such service");
    assertThat(mode().topology()).isEqualTo(Topology.embedded());
    fill(Topology.standard(), "runs");
    assertThatThrownBy(start).hasMessageContaining("no such service");
    assertThat(content()).isEqualTo("runs");
  }
}
