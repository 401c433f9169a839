package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.localcluster.home.Secrets;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class GatewayRoomTest extends RunningGateway {
  @Test
  void admitsExactlyThirtyOfFortyNamesakesThatJoinAtOnce() throws Exception {
    String invitation = client().invite(proof, null, new InvitationLimits(30, 60));
    CyclicBarrier together = new CyclicBarrier(40);
    Callable<Optional<Membership>> join =
        () -> {
          together.await();
          return joinAndWork(invitation);
        };

    List<Membership> joined = new ArrayList<>();
    for (Future<Optional<Membership>> one : threads.invokeAll(Collections.nCopies(40, join))) {
      one.get().ifPresent(joined::add);
    }

    assertThat(joined).extracting(Membership::computer).hasSize(30).doesNotHaveDuplicates();
    assertThat(joined).extracting(Membership::accessToken).doesNotHaveDuplicates();
    assertThat(client().invitations(proof)).isEmpty();
    client().remove(proof, joined.get(0).computer());
    assertThatThrownBy(() -> client().ping(joined.get(0).secret()))
        .hasMessageContaining("not a member");
    assertThat(client().ping(joined.get(1).secret())).containsKey("redis");
  }

  private Optional<Membership> joinAndWork(String invitation) throws IOException {
    Membership member;
    try {
      member = admissions.join(invitation, "room-pc");
    } catch (GatewayRefusal e) {
      assertThat(e).hasMessageStartingWith(ClusterMembers.FULL);
      return Optional.empty();
    }
    try (Socket socket = client().connect(member.secret(), "redis", "link")) {
      assertThat(echoes(socket)).isTrue();
    }
    return Optional.of(member);
  }

  @Test
  void eachComputerOfARoomIsAPersonWhoseTokenIsRevokedAlone() throws IOException {
    String invitation = client().invite(proof, null, new InvitationLimits(5, 60));
    Membership first = admissions.join(invitation, "library-ground-floor-1");
    Membership second = admissions.join(invitation, "library-ground-floor-2");
    assertThat(first.accessToken()).startsWith(Person.TOKEN_PREFIX);
    assertThat(client().computers(proof))
        .extracting(JoinedComputer::person)
        .containsExactly("room-library-ground-floo", "room-library-ground-fl-2");

    client().remove(proof, first.computer());
    assertThat(master.tokens.keySet())
        .extracting(PersonToken::secret)
        .containsExactly(second.accessToken());

    admissions.join(invitation, first.computer());
    assertThat(master.people).as("it has its work back").hasSize(2);
  }

  @Test
  void leavingBeforeAnyWorkFreesThePlaceButARemovalDoesNot() throws IOException {
    String invitation = client().invite(proof, null, InvitationLimits.DEFAULT);

    client().leave(admissions.join(invitation, "laptop").secret());
    client().remove(proof, admissions.join(invitation, "laptop").computer());

    assertThatThrownBy(() -> admissions.join(invitation, "laptop"))
        .hasMessageStartingWith(ClusterMembers.WRONG_TOKEN);
  }

  @Test
  void onlyTheHostListsAndRevokesInvitations() throws IOException {
    String invitation = client().invite(proof, null, new InvitationLimits(5, 60));
    String id = ClusterMembers.idOf(Secrets.hash(invitation));
    String guest = admissions.join(invitation, "laptop").secret();

    assertThatThrownBy(() -> client().invitations(guest)).hasMessageStartingWith("Only the");
    assertThatThrownBy(() -> client().revoke(guest, id)).hasMessageStartingWith("Only the");
    client().revoke(proof, id);

    assertThatThrownBy(() -> client().join(invitation, "desk"))
        .hasMessageStartingWith(ClusterMembers.REVOKED);
  }

  @Test
  void listsTheComputersOfSeveralRooms() throws IOException {
    String name = "a".repeat(37);
    for (int room = 0; room < 4; room++) {
      String invitation = cluster.invite(null, new InvitationLimits(50, 60));
      for (int place = 0; place < 50; place++) {
        var _ = cluster.join(invitation, name + room + place, null, null);
      }
    }

    assertThat(client().computers(proof)).hasSize(200);
  }
}
