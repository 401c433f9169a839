package io.trainyard.cli;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.RequestedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The local cluster, at the addresses in the cluster.json of the user's Trainyard folder. */
public final class LocalClusterAccess implements ClusterAccess {
  private final Console console;

  public LocalClusterAccess(Console console) {
    this.console = console;
  }

  @Override
  public TrainyardClient ensureUp(Console progress) {
    TrainyardHome home = console.home();
    SupervisorOptions wanted =
        SupervisorOptions.of(
            home,
            Topology.standard(),
            RequestedPorts.parse(console.environment().getOrDefault("TRAINYARD_PORTS", "")));
    try {
      LocalClusterStatus ready =
          new LocalClusterStartup(progress, new SupervisorClient(home)).awaitReady(wanted);
      assert ready.failure() == null;
      return client();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The local cluster could not be started: " + e.getMessage() + ".", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LocalClusterException("Waiting for the local cluster was interrupted.", e);
    }
  }

  @Override
  public TrainyardClient client() {
    return TrainyardClient.ofOwnCluster(
        ClientConfig.of(addresses(), token()), console.home().tokenFile());
  }

  @Override
  public OptionalLong memoryBytes() {
    try {
      return new SupervisorClient(console.home())
          .status()
          .map(status -> OptionalLong.of(status.totalMemory()))
          .orElse(OptionalLong.empty());
    } catch (IOException | LocalClusterException e) {
      // The memory is only a hint for the user: the run succeeded without it.
      return OptionalLong.empty();
    }
  }

  @Override
  public String token() {
    try {
      return console.home().token().secret();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The access token cannot be read: " + e.getMessage() + ".", e);
    }
  }

  @Override
  public Path headerFile() {
    return console.home().authHeaderFile();
  }

  private List<URI> addresses() {
    Path file = console.home().clusterFile();
    if (!Files.exists(file)) {
      throw new TrainyardException(
          ErrorCode.MASTER_UNAVAILABLE,
          "The local cluster is not running; start it with `trainyard up`.");
    }
    try {
      ClusterFile cluster = ClusterFile.read(file);
      List<URI> addresses = new ArrayList<>();
      for (String master : cluster.master().split(",", -1)) {
        addresses.add(URI.create(master));
      }
      // Workers forward requests to the master, and they stream logs while the master is down.
      cluster.workers().forEach(worker -> addresses.add(URI.create(worker)));
      return addresses;
    } catch (IOException | IllegalArgumentException e) {
      throw new LocalClusterException(
          "The file " + file + " cannot be read: " + e.getMessage() + ".", e);
    }
  }
}
