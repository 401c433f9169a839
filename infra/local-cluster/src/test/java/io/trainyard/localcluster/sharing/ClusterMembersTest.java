package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterMembersTest {
  @TempDir Path folder;

  private final SettableClock clock = new SettableClock();

  @SuppressWarnings("NullAway.Init")
  private ClusterMembers cluster;

  @BeforeEach
  void open() throws IOException {
    cluster = new ClusterMembers(Files.createFile(folder.resolve("shared.json")), clock);
  }

  @Test
  void admitsNobodyWhenTheClusterIsNoLongerShared() throws IOException {
    String invitation = cluster.invite(null);
    Files.delete(folder.resolve("shared.json"));

    assertThatThrownBy(() -> cluster.join(invitation, "laptop", null))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("no longer shared");
    assertThat(folder.resolve("shared.json")).doesNotExist();
  }

  @Test
  void anInvitationAdmitsOneComputer() throws IOException {
    String invitation = cluster.invite(null);

    String secret = cluster.join(invitation, "laptop", null);

    assertThat(cluster.computer(secret)).contains("laptop");
    assertThatThrownBy(() -> cluster.join(invitation, "other", null))
        .isInstanceOf(GatewayRefusal.class);
  }

  @Test
  void anInvitationExpires() throws IOException {
    String invitation = cluster.invite(null);
    clock.now = clock.now.plus(ClusterMembers.INVITATION_VALID);

    assertThatThrownBy(() -> cluster.join(invitation, "laptop", null))
        .isInstanceOf(GatewayRefusal.class)
        .hasMessageContaining("24 hours");
  }

  @Test
  void aTakenNameGetsANumber() throws IOException {

    List<String> names = new ArrayList<>();
    String longest = "a".repeat(40);

    for (String wanted : List.of("laptop", "laptop", "laptop", "host", longest, longest)) {
      names.add(
          cluster
              .computer(cluster.join(cluster.invite(null), cluster.freeName(wanted, "host"), null))
              .orElseThrow());
    }

    assertThat(names)
        .containsExactly(
            "laptop", "laptop-2", "laptop-3", "host-2", longest, "a".repeat(38) + "-2");
  }

  @Test
  void remembersComputersAndInvitationsButNoSecrets() throws IOException {
    String secret = cluster.join(cluster.invite(null), "laptop", null);
    String invitation = cluster.invite(null);

    ClusterMembers again = new ClusterMembers(folder.resolve("shared.json"), clock);

    assertThat(again.computer(secret)).contains("laptop");
    assertThat(again.computer(again.join(invitation, "second", null))).contains("second");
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
    String secret = cluster.join(cluster.invite(null), "laptop", null);

    cluster.remove(List.of(), cluster.content().computers());

    assertThat(cluster.computer(secret)).isEmpty();
    assertThat(cluster.freeName("laptop", "host")).isEqualTo("laptop");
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
