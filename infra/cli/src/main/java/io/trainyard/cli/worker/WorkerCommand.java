package io.trainyard.cli.worker;

import static io.trainyard.cli.command.ClusterCommand.JSON_HELP;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "worker", mixinStandardHelpOptions = true, addMethodSubcommands = false)
public final class WorkerCommand extends CommandGroup {
  /** The supervisor gives a worker this long to start on a busy computer. */
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private final Console console;
  private final ChosenCluster cluster;
  private final CommandContext context;

  private WorkerCommand(Console console, ChosenCluster cluster, CommandContext context) {
    this.console = console;
    this.cluster = cluster;
    this.context = context;
  }

  public static CommandLine with(Console console, ChosenCluster cluster, CommandContext context) {
    return inOrder(new WorkerCommand(console, cluster, context), "list", "add", "remove");
  }

  @Command(name = "list", mixinStandardHelpOptions = true)
  void list(@Option(names = "--json", description = JSON_HELP) boolean json) {
    WorkerList workers = context.client().cluster().workers();
    Map<String, String> names = json ? Map.of() : RunLookup.namesOnWorkers(context.client());
    String empty =
        context.cluster().runsEmbedded()
            ? "No worker runs. One starts when there is work."
            : "The master has not received a heartbeat from any worker yet.";
    context.terminal().printList(json, workers, table(workers, names), empty);
  }

  private Table table(WorkerList workers, Map<String, String> names) {
    Table table =
        new Table("WORKER", "STATE", ">FREE", "RUN", "~NAME", ">ITEMS/S", "ADDRESS", "HEARTBEAT");
    for (WorkerView worker : workers.workers()) {
      // A lost worker no longer trains its last run.
      RunProgress run = worker.isUp() ? worker.run() : null;
      table.row(
          worker.workerId(),
          worker.status(),
          worker.freeSlots() + " of " + worker.slots(),
          run == null ? helpedRun(worker) : run.runId(),
          names.getOrDefault(
              run == null ? Objects.toString(worker.helpedRunId(), "") : run.runId(), ""),
          speed(run),
          worker.address().replaceFirst("^http://", ""),
          worker.lastSeen() == null ? "" : context.times().ago(worker.lastSeen()));
    }
    return table;
  }

  private static String helpedRun(WorkerView worker) {
    return worker.helpedRunId() == null ? "" : "helps " + worker.helpedRunId();
  }

  private static String speed(@Nullable RunProgress run) {
    Double rate = run == null ? null : run.imagesPerSecond();
    return rate == null ? "" : QuantityFormat.count(Math.round(rate));
  }

  @Command(name = "add", mixinStandardHelpOptions = true)
  void add(
      @Option(names = "--count", paramLabel = "N", defaultValue = "1") int count,
      @Option(names = "--detach") boolean detach)
      throws IOException {
    requireLocalCluster();
    if (count < 1) {
      throw new UsageException("--count must be at least 1.");
    }
    SupervisorClient supervisor = new SupervisorClient(console.home());
    List<String> added = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      added.add(supervisor.addWorker());
    }
    if (detach) {
      added.forEach(worker -> console.print(worker + " is starting."));
      return;
    }
    LocalClusterStatus ready =
        awaitStatus(
            supervisor,
            status -> added.stream().allMatch(worker -> isUp(worker, status)),
            "did not start in time; see its log in " + console.home().folder());
    ready.services().stream()
        .filter(service -> added.contains(service.name()))
        .forEach(service -> console.print(service.name() + " is up at " + service.address() + "."));
  }

  /** Returns false also while the status does not list the new worker yet. */
  private static boolean isUp(String worker, LocalClusterStatus ready) {
    return ready.services().stream()
        .anyMatch(service -> service.name().equals(worker) && service.isUp());
  }

  @Command(name = "remove", aliases = "rm", mixinStandardHelpOptions = true)
  void remove(@Parameters(paramLabel = "WORKER", descriptionKey = "worker") String worker)
      throws IOException {
    requireLocalCluster();
    SupervisorClient supervisor = new SupervisorClient(console.home());
    supervisor.removeWorker(worker);
    var _ =
        awaitStatus(
            supervisor,
            status ->
                status.services().stream().noneMatch(service -> service.name().equals(worker)),
            "did not stop in time");
    console.print("Removed " + worker + ". If it had a run, another worker continues it.");
  }

  /** Throws a UsageException for the cluster in containers, whose workers compose starts. */
  private void requireLocalCluster() {
    if (cluster.isCompose()) {
      throw new UsageException(
          "Set the number of workers of the cluster in containers with `trainyard up --compose"
              + " --workers N`.");
    }
  }

  /**
   * Returns the first status that meets the condition.
   *
   * @param otherwise the rest of the error message after "The worker "
   * @throws LocalClusterException if no status meets the condition in time, or the cluster stops
   */
  private static LocalClusterStatus awaitStatus(
      SupervisorClient supervisor, Predicate<LocalClusterStatus> condition, String otherwise)
      throws IOException {
    StatusWatch watch = supervisor.watch();
    long end = System.nanoTime() + LONGEST.toNanos();
    while (true) {
      Duration left = Duration.ofNanos(Math.max(0, end - System.nanoTime()));
      LocalClusterStatus status =
          watch
              .next(left)
              .orElseThrow(() -> new LocalClusterException("The local cluster has stopped."));
      if (condition.test(status)) {
        return status;
      }
      if (left.isZero()) {
        throw new LocalClusterException("The worker " + otherwise + ".");
      }
    }
  }
}
