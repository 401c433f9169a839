package io.trainyard.cli.cluster;

import io.trainyard.cli.ChosenCluster;
import io.trainyard.cli.Console;
import io.trainyard.cli.ProcessCommand;
import io.trainyard.cli.UsageException;
import io.trainyard.localcluster.HomeLock;
import io.trainyard.localcluster.LocalCluster;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.LocalSecrets;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard rotate}: replaces the secrets of the local cluster. */
@Command(name = "rotate", mixinStandardHelpOptions = true)
public final class RotateCommand extends ProcessCommand {
  public RotateCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (cluster.isCompose()) {
      throw new UsageException(
          "rotate works with the local cluster only; for containers, see Secrets in docs/operate/compose.md.");
    }
    TrainyardHome home = console.home();
    if (Files.exists(home.joinedClusterFile())) {
      throw new LocalClusterException(
          "This computer has joined the cluster of another one, whose secrets only that computer can"
              + " replace.");
    }
    SupervisorClient supervisor = new SupervisorClient(home);
    Optional<LocalClusterStatus> running = supervisor.status().filter(now -> now.phase().isAlive());
    boolean shared = new LocalSecrets(home).areShared();
    HomeLock starts = HomeLock.againstStarts(home);
    try (starts) {
      stop(home, supervisor);
      new LocalSecrets(home).replace();
    }
    console.print("The access token and the password are new; `trainyard token` prints the token.");
    if (shared) {
      console.print("The cluster is no longer shared; other computers must leave and join again.");
    }
    if (running.isPresent()) {
      var unused = new LocalClusterStartup(console).awaitReady(likeBefore(home, running.get()));
    }
    return ExitCode.OK;
  }

  private void stop(TrainyardHome home, SupervisorClient supervisor)
      throws IOException, InterruptedException {
    LocalClusterShutdown end = new LocalClusterShutdown(supervisor);
    if (end.isNeeded()) {
      console.print("Stopping the local cluster ...");
      end.shutDown();
    }
    LocalCluster.cleanUp(home);
  }

  /** Programs of the user know the ports. */
  private static SupervisorOptions likeBefore(TrainyardHome home, LocalClusterStatus before) {
    Topology kind =
        Topology.withOwnData().stream()
            .filter(one -> one.name().equals(before.topology()))
            .findFirst()
            .orElseThrow();
    Topology topology = kind.isEmbedded() ? kind : kind.withWorkers(before.workers());
    Map<String, Integer> ports = new HashMap<>();
    for (ServiceStatus service : before.services()) {
      if (topology.services().contains(Service.named(service.name()))) {
        String address = service.address();
        ports.put(service.name(), Integer.valueOf(address.substring(address.lastIndexOf(':') + 1)));
      }
    }
    return new SupervisorOptions(home, topology, new RequestedPorts(ports, true))
        .withExtraWorkers(topology.equals(kind));
  }
}
