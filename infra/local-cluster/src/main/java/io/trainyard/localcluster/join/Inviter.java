package io.trainyard.localcluster.join;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.InvitationLimits;
import io.trainyard.localcluster.sharing.JoinedComputer;
import io.trainyard.localcluster.sharing.OpenInvitation;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens the running cluster to other computers, and invites and removes them. Blocking.
 *
 * @param containers null for the embedded mode or the local cluster of the home
 */
public record Inviter(TrainyardHome home, @Nullable ComposeSharing containers) {
  private static final Duration LONGEST = Duration.ofMinutes(2);

  /**
   * Invites computers that lend their cores: one with the rights of the host, or a room of members.
   */
  public Invitation invite(InvitationLimits limits) throws IOException {
    return open(true).invite(limits);
  }

  /** Adds or changes a person, and invites them. Only a cluster takes a computer that lends. */
  public Invitation invite(String person, PersonRequest request, boolean lends) throws IOException {
    String name = Person.checkName(person);
    return open(lends).invite(name, request, lends);
  }

  /** Returns the computers that lend their cores; none unless Trainyard runs and is shared. */
  public List<JoinedComputer> computers() throws IOException {
    HostedGateway gateway = isShared() ? gateway() : null;
    return gateway == null ? List.of() : gateway.client().computers(gateway.proof());
  }

  /** Returns the invitations for lending computers; none unless Trainyard runs and is shared. */
  public List<OpenInvitation> invitations() throws IOException {
    HostedGateway gateway = isShared() ? gateway() : null;
    return gateway == null ? List.of() : gateway.client().invitations(gateway.proof());
  }

  /** Lets no further computer join with an invitation. Those that have joined stay. */
  public void revoke(String invitationId) throws IOException {
    HostedGateway gateway = sharedGateway();
    gateway.client().revoke(gateway.proof(), invitationId);
  }

  /** Disconnects a lending computer at once, and revokes its token. */
  public void removeComputer(String name) throws IOException {
    HostedGateway gateway = sharedGateway();
    gateway.client().remove(gateway.proof(), name);
  }

  private HostedGateway sharedGateway() throws IOException {
    if (!isShared()) {
      throw new LocalClusterException("No shared cluster runs on this computer.");
    }
    return gateway();
  }

  private boolean isShared() throws IOException {
    return containers != null
        ? containers.folder().isShared() && containers.running().isPresent()
        : Files.exists(home.clusterFile()) && Files.exists(folder().sharedClusterFile());
  }

  private HostedGateway open(boolean lends) throws IOException {
    if (containers != null) {
      return containers.open();
    }
    if (lends && folder().equals(LocalClusterFolder.of(home, Topology.embedded()))) {
      throw new LocalClusterException(
          "Only a cluster takes computers that lend their cores; `trainyard up` moves the data into one.");
    }
    // This creates the certificate, for which the supervisor's answer would take too long.
    var _ = ClusterCertificate.of(folder());
    new SupervisorClient(home).share();
    return gateway();
  }

  private HostedGateway gateway() throws IOException {
    return containers != null
        ? containers.open()
        : HostedGateway.at(
            awaitGateway(), ClusterCertificate.of(folder()), folder().login().password());
  }

  private LocalClusterFolder folder() throws IOException {
    return new LocalClusterFolder(
        home.localClusterFolder(ClusterFile.read(home.clusterFile()).topology()));
  }

  /** Returns the port of the gateway when it is ready. */
  private int awaitGateway() throws IOException {
    StatusWatch watch = new SupervisorClient(home).watch();
    long end = System.nanoTime() + LONGEST.toNanos();
    while (System.nanoTime() < end) {
      Optional<ServiceStatus> gateway =
          watch
              .next(Duration.ofSeconds(5))
              .orElseThrow(() -> new LocalClusterException("The local cluster has stopped."))
              .services()
              .stream()
              .filter(service -> service.kind() == ServiceKind.GATEWAY)
              .findFirst();
      if (gateway.isPresent() && gateway.get().isUp()) {
        String address = gateway.get().address();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
      }
    }
    throw new LocalClusterException(
        "The gateway for other computers did not start in time; its log is gateway.log in the folder box-…/log of "
            + home.folder()
            + ".");
  }
}
