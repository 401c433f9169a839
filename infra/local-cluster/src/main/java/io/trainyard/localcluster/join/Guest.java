package io.trainyard.localcluster.join;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.sharing.ClusterMembers;
import io.trainyard.localcluster.sharing.GatewayAddress;
import io.trainyard.localcluster.sharing.GatewayClient;
import io.trainyard.localcluster.sharing.GatewayRefusal;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.JoinException;
import io.trainyard.localcluster.sharing.JoinException.Obstacle;
import io.trainyard.localcluster.sharing.JoinToken;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.localcluster.sharing.JoinedHome;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/**
 * Makes this computer a member of another one's cluster, or ends that. Starts nothing. Blocking.
 */
public record Guest(TrainyardHome own) {
  private static final Map<String, Obstacle> REFUSALS =
      Map.of(
          ClusterMembers.WRONG_TOKEN, Obstacle.UNKNOWN,
          ClusterMembers.FULL, Obstacle.FULL,
          ClusterMembers.EXPIRED, Obstacle.EXPIRED,
          ClusterMembers.REVOKED, Obstacle.REVOKED,
          GatewayRefusal.OTHER_VERSION, Obstacle.OTHER_VERSION);

  /** How the other computer responded when this one left. */
  public enum Farewell {
    HEARD,
    UNREACHABLE,
    UNKNOWN_THERE
  }

  /** Returns the name that this computer has got, or that of the person if it does not lend. */
  public String join(Invitation invitation, String name) throws IOException, InterruptedException {
    JoinedHome joined = new JoinedHome(own);
    if (joined.exists()) {
      throw new JoinException(
          Obstacle.IN_USE,
          "This computer has already joined a cluster; type `trainyard leave` first.");
    }
    if (!invitation.token().lends()) {
      RemoteCluster remote =
          invitation
              .gateway()
              .call(invitation.token().fingerprint(), client -> remote(invitation, client));
      PrivateFile.writeJson(own.remoteClusterFile(), remote);
      return remote.person();
    }
    refuseIfInUse();
    joined.checkSpace();
    JoinedCluster cluster = ask(invitation, name);
    new LocalClusterShutdown(new SupervisorClient(own)).shutDown();
    joined.create(cluster);
    leaveRemote();
    return cluster.membership().computer();
  }

  private static RemoteCluster remote(Invitation invitation, GatewayClient client)
      throws IOException {
    JoinToken token = invitation.token();
    GatewayAddress gateway = invitation.gateway();
    try {
      String person = client.me(token.secret()).name();
      return new RemoteCluster(
          gateway.hosts(),
          gateway.port(),
          token.fingerprint(),
          client.publicKeyPin(),
          person,
          token.secret());
    } catch (TrainyardException e) {
      throw new JoinException(
          e.code() == ErrorCode.UNAUTHORIZED ? Obstacle.UNKNOWN : Obstacle.NOT_SHARED,
          e.problem().detail(),
          e);
    }
  }

  /** Forgets the {@link RemoteCluster}, if there is one. Its invitation stays valid. */
  public void leaveRemote() throws IOException {
    PatientFiles.delete(own.remoteClusterFile());
  }

  /** Recognises a refusal by the start of its sentence, which is the same in all versions. */
  private static JoinedCluster ask(Invitation invitation, String name) {
    JoinToken token = invitation.token();
    GatewayAddress gateway = invitation.gateway();
    try {
      return gateway.call(
          token.fingerprint(),
          client ->
              new JoinedCluster(
                  client.host(),
                  gateway.port(),
                  token.fingerprint(),
                  client.join(token.secret(), name),
                  gateway.hosts()));
    } catch (GatewayRefusal e) {
      String sentence = String.valueOf(e.getMessage());
      for (Map.Entry<String, Obstacle> known : REFUSALS.entrySet()) {
        if (sentence.startsWith(known.getKey())) {
          throw new JoinException(known.getValue(), sentence, e);
        }
      }
      throw e;
    }
  }

  /** An idle embedded mode is no obstacle: merely opening the window starts it. */
  private void refuseIfInUse() throws IOException {
    Optional<LocalClusterStatus> running = new SupervisorClient(own).status();
    if (running.isPresent() && !running.get().isEmbedded()) {
      throw new JoinException(
          Obstacle.IN_USE,
          "A local cluster is running; stop it with `trainyard down` before you join another one.");
    }
    if (running.isPresent()
        && Files.exists(LocalClusterFolder.of(own, Topology.embedded()).demandFile())) {
      throw new JoinException(
          Obstacle.IN_USE,
          "The embedded mode is at work; wait, or stop it with `trainyard down` before you join.");
    }
  }

  /** Returns empty unless it lends its cores to one. */
  public Optional<JoinedCluster> cluster() throws IOException {
    JoinedHome joined = new JoinedHome(own);
    return joined.exists()
        ? Optional.of(JoinedCluster.read(joined.folder().joinedClusterFile()))
        : Optional.empty();
  }

  /** The listener is called before the workers stop, if they run. */
  public Farewell leave(JoinedCluster cluster, Runnable stopping)
      throws IOException, InterruptedException {
    LocalClusterShutdown end = new LocalClusterShutdown(new SupervisorClient(own.active()));
    if (end.isNeeded()) {
      stopping.run();
      end.shutDown();
    }
    Farewell farewell = reportTo(cluster);
    PatientFiles.deleteTree(own.joined());
    return farewell;
  }

  private static Farewell reportTo(JoinedCluster cluster) {
    try {
      cluster.gateway().leave(cluster.membership().secret());
      return Farewell.HEARD;
    } catch (IOException e) {
      return Farewell.UNREACHABLE;
    } catch (LocalClusterException e) {
      return Farewell.UNKNOWN_THERE;
    }
  }
}
