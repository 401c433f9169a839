package io.trainyard.desktop.cluster;

import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.RemoteCluster;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the selected cluster: a saved one, or the local cluster by its cluster.json and token. It
 * reads files, so do not use it on the JavaFX thread.
 *
 * @param localClusterName the translated name of the local cluster
 */
public record ActiveClusterFinder(TrainyardHome home, String localClusterName)
    implements ClusterFinder {
  private static final Logger LOG = LoggerFactory.getLogger(ActiveClusterFinder.class);

  @Override
  public Optional<ClusterAddress> find(DesktopSettings settings) {
    String name = settings.cluster();
    if (name == null) {
      return findRemoteCluster().or(this::findLocalCluster);
    }
    return settings.clusters().stream()
        .filter(saved -> saved.name().equals(name))
        .findFirst()
        .map(saved -> ClusterAddress.of(saved, home));
  }

  @Override
  public boolean isStopping(DesktopSettings settings) {
    return settings.cluster() == null
        && findRemoteCluster().isEmpty()
        && phase().filter(now -> !now.isAlive()).isPresent();
  }

  @Override
  public ConnectionState.NoCluster absence() {
    boolean starting = phase().filter(LocalClusterPhase.STARTING::equals).isPresent();
    return new ConnectionState.NoCluster(HomeMode.of(home.active()).topology(), starting);
  }

  private Optional<LocalClusterPhase> phase() {
    try {
      return new SupervisorClient(home.active()).status().map(LocalClusterStatus::phase);
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("The supervisor did not answer");
      return Optional.empty();
    }
  }

  private Optional<ClusterAddress> findRemoteCluster() {
    try {
      return RemoteCluster.of(home).map(ClusterAddress::of);
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("remote.json could not be read");
      return Optional.empty();
    }
  }

  /** Finds this computer's cluster, or the one to which it lends its cores. */
  Optional<ClusterAddress> findLocalCluster() {
    TrainyardHome local = home.active();
    if (!Files.exists(local.clusterFile())) {
      return Optional.empty();
    }
    try {
      // The file remains if the supervisor was killed.
      if (new SupervisorClient(local).process().isEmpty()) {
        return Optional.empty();
      }
      ClusterFile file = ClusterFile.read(local.clusterFile());
      List<URI> nodes = new ArrayList<>();
      for (String master : file.master().split(",", -1)) {
        if (!master.isBlank()) {
          nodes.add(URI.create(master));
        }
      }
      file.workers().forEach(worker -> nodes.add(URI.create(worker)));
      String token = local.token().secret();
      return nodes.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new ClusterAddress(localClusterName, nodes, token, local.tokenFile(), null));
    } catch (IOException | IllegalArgumentException e) {
      // The file is just being written or removed; the next poll reads it again.
      LOG.atDebug().setCause(e).log("cluster.json could not be read");
      return Optional.empty();
    }
  }
}
