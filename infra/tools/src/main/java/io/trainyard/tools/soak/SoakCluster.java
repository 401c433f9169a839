package io.trainyard.tools.soak;

import io.trainyard.cli.cluster.DownCommand;
import io.trainyard.cli.cluster.LocalClusterAccess;
import io.trainyard.cli.cluster.LocalClusterStartup;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * A separate local cluster for the soak, with its own Trainyard folder and free ports. It stops
 * when the program ends, also after Ctrl+C. Thread-safe after its start.
 */
final class SoakCluster implements AutoCloseable {
  static final Topology TOPOLOGY = Topology.full();

  private final Console console;
  private final ProcessSignals signals = new ProcessSignals();
  private final boolean temporary;
  private final TrainyardHome home;
  private final SupervisorClient supervisor;
  private final ShutdownHook hook = new ShutdownHook("soak-end", this::stop);
  private volatile boolean kept;
  private boolean ended;

  private SoakCluster(Console console, boolean temporary) {
    this.console = console;
    this.temporary = temporary;
    this.home = console.home();
    this.supervisor = new SupervisorClient(home);
  }

  /**
   * Starts the cluster.
   *
   * @param folder its Trainyard folder; null for a temporary one
   * @param progress the console for the progress of the start
   * @throws LocalClusterException if a cluster already uses the folder, or the start fails
   */
  static SoakCluster start(@Nullable Path folder, Console progress)
      throws IOException, InterruptedException {
    Path path = folder == null ? Files.createTempDirectory("trainyard-soak-") : folder;
    Console console = progress.with(Map.of("TRAINYARD_HOME", path.toString()));
    SoakCluster cluster = new SoakCluster(console, folder == null);
    if (cluster.supervisor.process().isPresent()) {
      throw new LocalClusterException(
          "A cluster is already running in " + path + "; choose another --home.");
    }
    cluster.hook.install();
    try {
      LocalClusterStatus ready =
          new LocalClusterStartup(cluster.console)
              .awaitReady(
                  new SupervisorOptions(
                      cluster.home, TOPOLOGY, RequestedPorts.anyFree(), null, false, false),
                  retention(cluster.dataFolder()));
      assert ready.failure() == null;
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /**
   * Short times, with which the disk reaches its steady state in about half an hour. Kafka would
   * keep its time after the soak, so an existing cluster does not get it.
   */
  static Map<String, String> retention(Path dataFolder) {
    Map<String, String> settings = new HashMap<>();
    settings.put("TRAINYARD_RETENTION_DELETED_RUN_MINUTES", "10");
    if (!Files.exists(dataFolder)) {
      settings.put("TRAINYARD_RETENTION_TOPIC_MINUTES", "15");
    }
    return settings;
  }

  ProcessSignals signals() {
    return signals;
  }

  Path folder() {
    return home.folder();
  }

  /** The folder with the data and logs of the services. */
  Path dataFolder() {
    return home.localClusterFolder(TOPOLOGY.name());
  }

  /** Returns a client that uses any node that answers. */
  TrainyardClient client() {
    return new LocalClusterAccess(console, ClusterKind.BOX).client();
  }

  TrainyardClient master() {
    try {
      URI master = URI.create(ClusterFile.read(home.clusterFile()).master());
      return TrainyardClient.ofOwnCluster(
          ClientConfig.of(List.of(master), home.token().secret()), home.tokenFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The services as the supervisor reports them; empty if it does not answer. */
  List<ServiceStatus> services() {
    try {
      return supervisor.status().map(LocalClusterStatus::services).orElse(List.of());
    } catch (IOException | LocalClusterException e) {
      return List.of();
    }
  }

  Optional<ServiceStatus> service(String name) {
    return services().stream().filter(service -> service.name().equals(name)).findFirst();
  }

  /** Keeps the data and logs of a temporary folder. */
  void keep() {
    kept = true;
  }

  boolean isKept() {
    return kept || !temporary;
  }

  private synchronized void stop() {
    if (ended) {
      return;
    }
    ended = true;
    signals.thawAll();
    int code = new CommandLine(DownCommand.forLocalCluster(console)).execute();
    if (code == CommandLine.ExitCode.OK && !isKept()) {
      try {
        PatientFiles.deleteTree(home.folder());
      } catch (IOException e) {
        console.print(home.folder() + " could not be deleted: " + e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    stop();
    hook.close();
  }
}
