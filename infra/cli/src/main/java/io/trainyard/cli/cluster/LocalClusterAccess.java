package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.sharing.GatewayRefusal;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The embedded mode or the local cluster, at the addresses in the cluster.json of the user's
 * Trainyard folder.
 */
public final class LocalClusterAccess implements ClusterAccess {
  private final Console console;
  private final @Nullable ClusterKind chosen;

  /** Once this is true, the command does not restart what the user has stopped meanwhile. */
  private boolean connected;

  /**
   * @param chosen null for whatever the home has
   */
  public LocalClusterAccess(Console console, @Nullable ClusterKind chosen) {
    this.console = console;
    this.chosen = chosen;
  }

  public SupervisorOptions options() {
    if (chosen == null) {
      return SupervisorOptions.ofHome(console.home(), ports());
    }
    Topology topology = chosen == ClusterKind.EMBEDDED ? Topology.embedded() : Topology.standard();
    return SupervisorOptions.of(console.home(), topology, ports());
  }

  private RequestedPorts ports() {
    return RequestedPorts.parse(console.environment().getOrDefault("TRAINYARD_PORTS", ""));
  }

  /** Says how to start the home without moving its data. */
  public static String notRunning(TrainyardHome home) {
    HomeMode mode = HomeMode.of(home);
    Topology topology = mode.topology();
    if (topology.isEmbedded()) {
      return "The local cluster is not running; `trainyard start` starts the embedded mode"
          + SystemRequirements.ifClustersRun(", and `trainyard up` a cluster")
          + ".";
    }
    return "The local cluster is not running; start it with `trainyard up%s`."
        .formatted(topology.equals(Topology.full()) ? " --full" : "");
  }

  @Override
  public TrainyardClient ensureUp(Console progress) {
    connected = true;
    start(options().expectingWork(), progress);
    return client();
  }

  /** Starts the embedded mode if it has the data, and waits for a move. It never begins one. */
  private void prepareReading() throws IOException {
    TrainyardHome home = console.home();
    HomeMode mode = HomeMode.of(home);
    if (!mode.startsForReading() && Files.exists(home.clusterFile())) {
      return; // The usual case of a cluster, which needs no request to its supervisor.
    }
    Optional<LocalClusterStatus> running =
        new SupervisorClient(home).status().filter(now -> now.phase().isAlive());
    running.ifPresent(now -> refuseOtherData(mode, now));
    if (running.isPresent() || (mode.startsForReading() && chosen != ClusterKind.BOX)) {
      start(SupervisorOptions.ofHome(home, ports()), TerminalOutput.of(console).errorConsole());
    }
  }

  /** If both modes have data, an answer of the running one would be wrong. */
  private void refuseOtherData(HomeMode mode, LocalClusterStatus running) {
    SupervisorOptions wanted = options();
    if (!wanted.accepts(running)
        && mode.hasData(wanted.plan().topology())
        && running.move().isEmpty()) {
      throw new LocalClusterException(
          "You have chosen %s, but %s is running, which has other data. Change to it with `trainyard --cluster %s start`."
              .formatted(
                  LocalClusterStatusPrinter.name(!running.isEmbedded()),
                  LocalClusterStatusPrinter.name(running.isEmbedded()),
                  running.isEmbedded() ? "box" : "embedded"));
    }
  }

  private static void start(SupervisorOptions wanted, Console progress) {
    try {
      var _ = new LocalClusterStartup(progress).awaitReady(wanted);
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
    if (!connected) {
      connected = true;
      try {
        prepareReading();
      } catch (IOException e) {
        throw new LocalClusterException(
            "The supervisor cannot be asked: " + e.getMessage() + ".", e);
      }
    }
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
  public boolean runsEmbedded() {
    return Files.exists(console.home().clusterFile())
        && clusterFile().topology().equals(Topology.embedded().name());
  }

  @Override
  public Optional<String> refusal() {
    Path file = console.home().joinedClusterFile();
    try {
      if (Files.exists(file)) {
        JoinedCluster joined = JoinedCluster.read(file);
        var _ = joined.gateway().ping(joined.membership().secret());
      }
      return Optional.empty();
    } catch (GatewayRefusal e) {
      return Optional.ofNullable(e.getMessage());
    } catch (IOException | LocalClusterException e) {
      // The caller reports that the cluster does not answer.
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> workerFailure() {
    LocalClusterFolder folder = LocalClusterFolder.of(console.home(), Topology.embedded());
    try {
      return new SupervisorClient(console.home())
          .status().filter(LocalClusterStatus::isEmbedded).stream()
              .flatMap(status -> status.services().stream())
              .filter(service ->
                  service.kind() == ServiceKind.WORKER
                      && service.restarts() > 1
                      && service.state() == ServiceStatus.State.RESTARTING)
              .findFirst()
              .map(service ->
                  "The worker does not start: it %s. See %s, and `trainyard doctor`."
                      .formatted(service.why(), folder.log(Service.named(service.name()))));
    } catch (IOException | LocalClusterException e) {
      // The follower of the run reports a cluster that does not answer.
      return Optional.empty();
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
    ClusterFile cluster = clusterFile();
    List<String> addresses = new ArrayList<>(List.of(cluster.master().split(",", -1)));
    // Workers forward requests to the master, and they stream logs while the master is down.
    addresses.addAll(cluster.workers());
    try {
      return addresses.stream().map(URI::create).toList();
    } catch (IllegalArgumentException e) {
      throw unreadable(e);
    }
  }

  private ClusterFile clusterFile() {
    try {
      return ClusterFile.read(console.home().clusterFile());
    } catch (NoSuchFileException e) {
      throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, notRunning(console.home()), e);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private LocalClusterException unreadable(Exception cause) {
    return new LocalClusterException(
        "The file " + console.home().clusterFile() + " cannot be read: " + cause.getMessage() + ".",
        cause);
  }
}
