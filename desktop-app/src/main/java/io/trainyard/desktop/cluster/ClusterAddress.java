package io.trainyard.desktop.cluster;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.UserAgents;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.RemoteCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address of a cluster and its access token.
 *
 * @param name name for users
 * @param nodes URLs of the nodes, the master first
 * @param token empty if the cluster requires none
 * @param tokenFile the file with the token if it is this user's cluster on this computer, so that
 *     the token is not for other users; otherwise null
 * @param fingerprint of the gateway, if this computer has joined without lending; otherwise null
 */
public record ClusterAddress(
    String name,
    List<URI> nodes,
    String token,
    @Nullable Path tokenFile,
    @Nullable String fingerprint) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterAddress.class);

  public ClusterAddress {
    nodes = List.copyOf(nodes);
  }

  /** Takes the home because a saved cluster may be this computer's own. */
  public static ClusterAddress of(SavedCluster saved, TrainyardHome home) {
    return new ClusterAddress(
        saved.name(),
        List.of(URI.create(saved.address())),
        saved.token(),
        isTokenOf(home, saved) ? home.tokenFile() : null,
        null);
  }

  static ClusterAddress of(RemoteCluster remote) {
    List<URI> gateway =
        remote.hosts().stream()
            .map(host -> URI.create("https://" + host + ":" + remote.port()))
            .toList();
    return new ClusterAddress(
        remote.hosts().get(0), gateway, remote.token(), null, remote.fingerprint());
  }

  private static boolean isTokenOf(TrainyardHome home, SavedCluster saved) {
    try {
      return home.token().secret().equals(saved.token());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("The access token could not be read");
      return false;
    }
  }

  /** Whether the token is an invited person's, and not the host's. */
  public boolean isPersonal() {
    return token.startsWith(Person.TOKEN_PREFIX);
  }

  /** Whether the two differ at most in their workers. */
  boolean hasSameMaster(ClusterAddress other) {
    return name.equals(other.name)
        && token.equals(other.token)
        && nodes.get(0).equals(other.nodes.get(0));
  }

  public TrainyardClient client() {
    return clientFor(nodes).withUserAgent(UserAgents.DESKTOP);
  }

  /** Asks the master for its version, which also checks the token. Blocks. */
  public String fetchVersion() {
    return client().cluster().view().version();
  }

  /** Returns a client that asks only this node, for the node's own state. */
  public TrainyardClient clientFor(URI node) {
    return clientFor(List.of(node));
  }

  private TrainyardClient clientFor(List<URI> some) {
    ClientConfig config =
        fingerprint == null
            ? ClientConfig.of(some, token)
            : ClientConfig.pinned(some, token, fingerprint);
    return tokenFile == null
        ? new TrainyardClient(config)
        : TrainyardClient.ofOwnCluster(config, tokenFile);
  }

  @Override
  public String toString() {
    return "ClusterAddress[" + name + ", " + nodes + ", token=secret]";
  }
}
