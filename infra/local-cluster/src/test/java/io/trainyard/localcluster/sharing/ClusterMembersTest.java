package io.trainyard.localcluster.sharing;

import static io.trainyard.localcluster.sharing.InvitationLimits.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.home.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterMembersTest {
  @TempDir Path folder;

  private final SettableClock clock = new SettableClock();

  @SuppressWarnings("NullAway.Init")
  private ClusterMembers cluster;

  @AutoClose private final FakeMaster master = new FakeMaster();

  @BeforeEach
  void open() throws IOException {
    cluster = new ClusterMembers(Files.createFile(folder.resolve("shared.json")), clock);
  }

  @Test
  void admitsNobodyWhenTheClusterIsNoLongerShared() throws IOException {
    String invitation = cluster.invite(null, DEFAULT);
    Files.delete(folder.resolve("shared.json"));

    assertThatThrownBy(() -> cluster.join(invitation, "laptop", null, null))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("no longer shared");
    assertThat(folder.resolve("shared.json")).doesNotExist();
  }

  @Test
  void anInvitationAdmitsOneComputer() throws IOException {
    String invitation = cluster.invite(null, DEFAULT);

    String secret = cluster.join(invitation, "laptop", null, null);

    assertThat(cluster.computer(secret)).contains("laptop");
    assertThatThrownBy(() -> cluster.join(invitation, "other", null, null))
        .isInstanceOf(GatewayRefusal.class);
  }

  @Test
  void anInvitationExpires() throws IOException {
    String invitation = cluster.invite(null, DEFAULT);
    clock.now = clock.now.plus(Duration.ofHours(24));

    assertThatThrownBy(() -> cluster.join(invitation, "laptop", null, null))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageStartingWith("The invitation has expired");
  }

  @Test
  void aTakenNameGetsANumber() throws IOException {

    List<String> names = new ArrayList<>();
    String longest = "a".repeat(40);

    for (String wanted : List.of("laptop", "laptop", "laptop", "host", longest, longest)) {
      names.add(
          cluster
              .computer(
                  cluster.join(
                      cluster.invite(null, DEFAULT), cluster.freeName(wanted, "host"), null, null))
              .orElseThrow());
    }

    assertThat(names)
        .containsExactly(
            "laptop", "laptop-2", "laptop-3", "host-2", longest, "a".repeat(38) + "-2");
  }

  @Test
  void remembersComputersAndInvitationsButNoSecrets() throws IOException {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);
    String invitation = cluster.invite(null, DEFAULT);

    ClusterMembers again = new ClusterMembers(folder.resolve("shared.json"), clock);

    assertThat(again.computer(secret)).contains("laptop");
    assertThat(again.computer(again.join(invitation, "second", null, null))).contains("second");
    assertThat(Files.readString(folder.resolve("shared.json"))).doesNotContain(secret, invitation);
  }

  @Test
  void readsTheRecordedFileOfVersion050() throws IOException {
    Files.writeString(
        folder.resolve("shared.json"),
        """
        {"invitations": [{"secretHash": "ungWv48Bz-pBQUDeXa4iIw", "until": "2030-01-01T00:00:00Z"}],
         "computers": [
           {"name": "laptop", "secretHash": "ungWv48Bz-pBQUDeXa4iIw", "joined": "1970-01-01T00:00:00Z"}]}
        """);

    ClusterMembers recorded = new ClusterMembers(folder.resolve("shared.json"), clock);

    assertThat(recorded.computer("abc")).contains("laptop");
    assertThat(recorded.invitedPerson("abc")).isNull();
    assertThat(recorded.computers())
        .containsExactly(new JoinedComputer("laptop", null, Instant.EPOCH));
  }

  @Test
  void forgetsAComputerThatLeaves() throws IOException {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);

    cluster.remove(List.of(), cluster.content().computers());

    assertThat(cluster.computer(secret)).isEmpty();
    assertThat(cluster.freeName("laptop", "host")).isEqualTo("laptop");
  }

  @Test
  void countsThePlacesAcrossARestartAndAfterAComputerHasLeft() throws IOException {
    String invitation = cluster.invite(null, new InvitationLimits(3, 90));
    var _ = cluster.join(invitation, "gone", null, null);
    cluster.arrived("gone");
    cluster.arrived("gone");
    cluster.remove(List.of(), cluster.content().computers());
    var _ = cluster.join(invitation, "starting", null, null);

    ClusterMembers again = new ClusterMembers(folder.resolve("shared.json"), clock);

    Instant until = clock.now.plus(Duration.ofMinutes(90));
    assertThat(again.invitations())
        .containsExactly(new OpenInvitation(idOf(invitation), null, 3, 1, until));
    var _ = again.join(invitation, "last", null, null);
    assertThatThrownBy(() -> again.join(invitation, "late", null, null))
        .hasMessageStartingWith("The invitation is full: all its 3 places are taken;");
  }

  @Test
  void saysWhyAnInvitationHasEndedAlsoDaysLater() throws IOException {
    InvitationLimits two = new InvitationLimits(2, 60);
    String full = cluster.invite(null, two);
    String expired = cluster.invite(null, two);
    String revoked = cluster.invite(null, two);
    for (String name : List.of("one", "two")) {
      var _ = cluster.join(full, name, null, null);
      cluster.arrived(name);
    }
    cluster.revoke(idOf(revoked));

    assertThat(cluster.content().invitations())
        .extracting(one -> one.until().isAfter(clock.now))
        .containsExactly(false, true, false);

    clock.now = clock.now.plus(Duration.ofDays(3));
    String next = cluster.invite(null, two);

    assertThat(cluster.invitations()).extracting(OpenInvitation::id).containsExactly(idOf(next));
    assertThatThrownBy(() -> cluster.invitedPerson(full)).hasMessageContaining("is full");
    assertThatThrownBy(() -> cluster.invitedPerson(expired)).hasMessageContaining("has expired");
    assertThatThrownBy(() -> cluster.invitedPerson(revoked)).hasMessageContaining("was revoked");
  }

  @Test
  void aComputerThatHasJoinedOutlastsTheRevocationAndDoesNotUndoIt() throws IOException {
    String invitation = cluster.invite(null, new InvitationLimits(5, 60));
    String secret = cluster.join(invitation, "laptop", null, null);

    cluster.revoke(idOf(invitation));
    cluster.arrived("laptop");

    assertThat(cluster.computer(secret)).contains("laptop");
    assertThatThrownBy(() -> cluster.invitedPerson(invitation)).hasMessageContaining("revoked");
    assertThatThrownBy(() -> cluster.revoke(idOf(invitation))).hasMessageContaining("is open");
  }

  @Test
  void aFailedJoinLosesItsPlaceAfterTenMinutesButOnlyIfNoOtherIsFree() throws IOException {
    String invitation = cluster.invite(null, new InvitationLimits(2, 60));
    Admissions admissions = admissions();
    String failed = admissions.join(invitation, "failed").secret();
    clock.now = clock.now.plus(ClusterMembers.PLACE_HELD);

    cluster.arrived(admissions.join(invitation, "second").computer());
    assertThat(cluster.computer(failed)).contains("failed");
    assertThat(cluster.invitations()).extracting(OpenInvitation::placesLeft).containsExactly(1L);
    var _ = admissions.join(invitation, "third");

    assertThat(cluster.computers())
        .extracting(JoinedComputer::name)
        .containsExactly("second", "third");
    clock.now = clock.now.plus(ClusterMembers.PLACE_HELD).minusSeconds(1);
    assertThatThrownBy(() -> admissions.join(invitation, "fourth")).hasMessageContaining("full");
  }

  @Test
  void aComputerThatNeverConnectsLosesItsRightsWhenTheInvitationOfARoomIsOver() throws IOException {
    Admissions admissions = admissions();
    String room = cluster.invite(null, new InvitationLimits(5, 60));
    String revoked = cluster.invite(null, DEFAULT);
    cluster.arrived(admissions.join(room, "connected").computer());
    var _ = admissions.join(room, "absent");
    var _ = admissions.join(revoked, "unwanted");
    var _ = admissions.join(cluster.invite(null, new InvitationLimits(1, 60)), "single");
    cluster.revoke(idOf(revoked));

    clock.now = clock.now.plus(ClusterMembers.PLACE_HELD);
    admissions.removeNeverArrived();
    assertThat(cluster.computers())
        .extracting(JoinedComputer::name)
        .containsExactly("connected", "absent", "single");

    clock.now = clock.now.plusSeconds(3600);
    admissions.removeNeverArrived();
    assertThat(cluster.computers())
        .extracting(JoinedComputer::name)
        .containsExactly("connected", "single");
  }

  @Test
  void aStoredInvitationOfVersion060HasOnePlace() throws IOException {
    Files.writeString(
        folder.resolve("shared.json"),
        """
        {"invitations": [{"secretHash": "ungWv48Bz-pBQUDeXa4iIw", "until": "2030-01-01T00:00:00Z",
           "person": "alice"}], "computers": []}
        """);
    ClusterMembers recorded = new ClusterMembers(folder.resolve("shared.json"), clock);
    assertThat(recorded.invitations())
        .containsExactly(
            new OpenInvitation(idOf("abc"), "alice", 1, 1, Instant.parse("2030-01-01T00:00:00Z")));

    var _ = recorded.join("abc", "laptop", "alice", "1");

    assertThatThrownBy(() -> recorded.join("abc", "desk", "alice", "2"))
        .hasMessageStartingWith("The token is wrong, used");
  }

  private Admissions admissions() {
    GatewayConfig config =
        new GatewayConfig(0, "id", "", "token", master.address(), Map.of(), "", "", "", null);
    return new Admissions(new GatewayMaster(config), cluster, new ComputerConnections(() -> 0));
  }

  private static String idOf(String invitation) {
    return ClusterMembers.idOf(Secrets.hash(invitation));
  }

  private static final class SettableClock extends Clock {
    private Instant now = Instant.EPOCH.plus(Duration.ofDays(20_000));

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      throw new UnsupportedOperationException();
    }
  }
}
