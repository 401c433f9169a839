package io.trainyard.localcluster.sharing;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.contract.team.Role;
import io.trainyard.localcluster.sharing.ClusterMembers.Computer;
import io.trainyard.localcluster.sharing.ClusterMembers.Invited;
import io.trainyard.localcluster.sharing.GatewayClient.Invitee;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invites, admits and removes people's computers, and keeps the {@link ClusterMembers} in step with
 * the tokens of the master. Blocking and thread-safe.
 */
record Admissions(GatewayMaster master, ClusterMembers members, ComputerConnections connections) {
  private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);

  /** The look-up can take seconds, which would add up when a whole room joins. */
  private static final String HOST = ComputerName.ofThisComputer(System.getenv());

  /** Keeps a computer that is called like a person from getting their work. */
  private static final String ROOM_PREFIX = "room-";

  /** Returns the secret of an invitation; without lending, that is a token of the person. */
  String invite(@Nullable Invitee invitee, InvitationLimits limits) throws IOException {
    if ((invitee == null || invitee.lends()) && master.config().services().isEmpty()) {
      throw new GatewayRefusal("This cluster can only be used without lending a computer.");
    }
    if (invitee == null) {
      return members.invite(null, limits);
    }
    String person = master.set(invitee.person(), invitee.request()).name();
    return invitee.lends()
        ? members.invite(person, limits)
        : Objects.requireNonNull(master.createToken(person, null).secret());
  }

  /** One at a time, so that the name is still free when the master has created the token. */
  synchronized Membership join(String invitation, String wanted) throws IOException {
    for (Computer failed : members.inTheWay(invitation)) {
      remove(failed.name());
    }
    String name = members.freeName(wanted, HOST);
    String person =
        members.isForRoom(invitation) ? addMemberFor(name) : members.invitedPerson(invitation);
    PersonToken token = person == null ? null : master.createToken(person, name);
    String secret = members.join(invitation, name, person, token == null ? null : token.id());
    LOG.atInfo().addKeyValue("computer", name).log("a computer has joined");
    GatewayConfig config = master.config();
    return new Membership(
        name,
        secret,
        config.clusterId(),
        config.servicePassword(),
        token == null ? config.accessToken() : Objects.requireNonNull(token.secret()),
        config.services());
  }

  /**
   * Each computer of a room is a person of its own. One that joins again gets its work back,
   * because it takes the first such person who has no token.
   */
  private String addMemberFor(String computer) throws IOException {
    List<String> taken =
        master.people().stream().filter(one -> !one.tokens().isEmpty()).map(Person::name).toList();
    String person =
        ComputerName.free(ROOM_PREFIX + computer, Person.MAX_NAME_LENGTH, taken::contains);
    return master.set(person, new PersonRequest(Role.MEMBER, null)).name();
  }

  /** The token goes first, so that a failure leaves the computer in the list for another try. */
  void remove(String name) throws IOException {
    Computer computer =
        members.content().computers().stream()
            .filter(candidate -> candidate.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new GatewayRefusal("No computer named " + name + " has joined."));
    if (computer.tokenId() != null) {
      master.revoke(computer.tokenId());
    }
    forget(List.of(), List.of(computer));
  }

  /** Forgets the invitations of removed people, and the computers whose tokens are revoked. */
  void followMaster() {
    // These are read first, because later ones may be missing in the master's answer.
    var invitations = new ArrayList<>(members.content().invitations());
    var computers = new ArrayList<>(members.content().computers());
    invitations.removeIf(invitation -> invitation.person() == null);
    computers.removeIf(computer -> computer.tokenId() == null);
    try {
      if (invitations.size() + computers.size() > 0) {
        for (Person person : master.people()) {
          invitations.removeIf(invitation -> person.name().equals(invitation.person()));
          person.tokens().forEach(token -> computers.removeIf(c -> token.id().equals(c.tokenId())));
        }
        for (Computer revoked : computers) {
          // Its invitation must not give it a new token.
          members.arrived(revoked.name());
        }
        forget(invitations, computers);
      }
    } catch (IOException | TrainyardException | GatewayRefusal e) {
      LOG.atDebug().setCause(e).log("the people are unknown for now, so all computers stay");
    }
  }

  void removeNeverArrived() {
    try {
      for (Computer absent : members.neverArrived()) {
        remove(absent.name());
      }
    } catch (IOException | TrainyardException | GatewayRefusal e) {
      LOG.atDebug().setCause(e).log("a computer that never connected stays until the next check");
    }
  }

  private void forget(List<Invited> invitations, List<Computer> computers) throws IOException {
    members.remove(invitations, computers);
    for (Computer computer : computers) {
      connections.closeAll(computer.name());
      LOG.atInfo().addKeyValue("computer", computer.name()).log("a computer has left");
      try {
        master.forgetWorkersOf(computer.name());
      } catch (IOException | TrainyardException e) {
        LOG.atWarn().setCause(e).log("the master will list the computer as cut off for an hour");
      }
    }
  }
}
