package io.trainyard.cli.cluster;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.compose.ComposeCluster;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.join.Inviter;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.port.RequestedPorts;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trainyard up}: starts the cluster unless it runs. */
@Command(name = "up", mixinStandardHelpOptions = true)
public final class UpCommand extends ProcessCommand {
  private static final String PORTS = "TRAINYARD_PORTS";

  @Option(names = "--full")
  private boolean full;

  @Option(names = "--workers", paramLabel = "N")
  private @Nullable Integer workers;

  @Option(names = "--threads", paramLabel = "N")
  private @Nullable Integer threads;

  @Option(names = "--detach")
  private boolean detach;

  @Option(names = "--port", paramLabel = "NAME=PORT")
  private List<String> ports = List.of();

  @Mixin private ShareOptions share = new ShareOptions();

  @Option(names = "--services-only", hidden = true)
  private boolean servicesOnly;

  @Option(names = "--only-warn", hidden = true)
  private boolean onlyWarn;

  @Option(names = "--compose")
  private boolean compose;

  public UpCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws Exception {
    Console progress = share.json ? TerminalOutput.of(console).errorConsole() : console;
    if (compose || cluster.isCompose()) {
      rejectLocalClusterOptions();
      share.confirm(progress);
      Optional<String> problem = new ComposeCluster(progress).up(workers);
      if (problem.isPresent() && !onlyWarn) {
        throw new LocalClusterException(problem.get());
      }
      problem.ifPresent(progress::print);
      if (share.wanted) {
        share.invite(new Inviter(console.home(), new ComposeCluster(progress).sharing()), console);
      }
      return 0;
    }
    TrainyardHome home = console.home();
    SupervisorClient supervisor = new SupervisorClient(home);
    SupervisorOptions wanted =
        SupervisorOptions.of(home, topology(), ports())
            .withThreads(threads == null ? null : new ThreadLimit(threads))
            .withExtraWorkers(workers == null);
    if (Files.exists(home.joinedClusterFile())
        && (full || servicesOnly || share.wanted || isEmbedded())) {
      throw new UsageException(
          "This computer has joined the cluster of another one, so it starts only workers. For a"
              + " cluster of its own, type `trainyard leave` first.");
    }
    share.confirm(progress);
    Optional<LocalClusterStatus> running =
        supervisor.status().filter(now -> now.phase().isAlive() && wanted.accepts(now));
    running.ifPresent(this::rejectOtherTopology);
    LocalClusterStatus ready = new LocalClusterStartup(progress).awaitReady(wanted);
    boolean found = running.isPresent() || !ready.wasStartedByThisProcess();
    if (found) {
      // Another command may have started it a moment ago.
      rejectOtherTopology(ready);
    }
    new UnlistedDataNotice(progress).print(ready);
    new LocalClusterStatusPrinter(progress).print(ready, found);
    cluster.oneWorkerNotice(workers).ifPresent(progress::print);
    if (share.wanted) {
      share.invite(new Inviter(home, null), console);
    }
    if (!found && !detach && !share.json) {
      new RunningClusterPrinter(console, supervisor).printUntilClusterEnds(ready);
    }
    return 0;
  }

  private void rejectLocalClusterOptions() {
    if (full || servicesOnly || threads != null || !ports.isEmpty()) {
      throw new UsageException(
          "--full, --port, --threads and --services-only work with the local cluster only."
              + " Variables such as MASTER_PORT set the ports of the cluster in containers; see docs/operate/compose.md.");
    }
  }

  private Topology topology() {
    if (workers != null && workers < 1 && !servicesOnly) {
      throw new LocalClusterException("--workers must be at least 1.");
    }
    if (SystemRequirements.isWindows() && (full || servicesOnly || share.wanted)) {
      // The start refuses this topology, and says which computers can run it.
      return Topology.standard();
    }
    if (isEmbedded() || (cluster.kind() == null && hasOnlyEmbeddedMode())) {
      if (full || servicesOnly || share.wanted) {
        throw new UsageException(
            "--full, --share and --services-only need a cluster, but you have chosen the embedded"
                + " mode. Type `trainyard --cluster box up` with them.");
      }
      return Topology.embedded();
    }
    Topology chosen = full ? Topology.full() : Topology.standard();
    if (servicesOnly) {
      return chosen.withoutNodes();
    }
    return workers == null ? chosen : chosen.withWorkers(workers);
  }

  private boolean hasOnlyEmbeddedMode() {
    return SystemRequirements.isWindows() && !Files.exists(console.home().joinedClusterFile());
  }

  private boolean isEmbedded() {
    return cluster.kind() == ClusterKind.EMBEDDED;
  }

  private RequestedPorts ports() {
    String named = console.environment().getOrDefault(PORTS, "");
    return RequestedPorts.parse(named + "," + String.join(",", ports));
  }

  /** Does not replace a running cluster that has another topology. */
  private void rejectOtherTopology(LocalClusterStatus running) {
    if (full && !running.topology().equals(Topology.full().name())) {
      throw new LocalClusterException(
          "The "
              + running.topology()
              + " local cluster is running. Stop it with `trainyard down` before you start the full"
              + " one.");
    }
    if (workers != null && workers != running.workers() && !running.isEmbedded()) {
      throw new LocalClusterException(
          "The local cluster is running with a different number of workers: "
              + running.workers()
              + ". Change it with `trainyard worker`, or stop the cluster with `trainyard down`.");
    }
    rejectOtherThreads(threads, running);
  }

  /** The limit of running nodes cannot change. */
  public static void rejectOtherThreads(@Nullable Integer threads, LocalClusterStatus running) {
    if (threads != null && !threads.equals(running.threads())) {
      throw new LocalClusterException(
          "The local cluster is running with a different number of threads"
              + (running.threads() == null ? "" : ": " + running.threads())
              + ". Stop it with `trainyard down` first.");
    }
  }
}
