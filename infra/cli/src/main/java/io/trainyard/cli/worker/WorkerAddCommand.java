package io.trainyard.cli.worker;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.cluster.ProcessCommand;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

@Command(name = "add", mixinStandardHelpOptions = true)
public final class WorkerAddCommand extends ProcessCommand {
  @Option(names = "--count", paramLabel = "N")
  private int count = 1;

  @Option(names = "--detach")
  private boolean detach;

  public WorkerAddCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws Exception {
    WorkerCommand.requireLocalCluster(cluster);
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
      return ExitCode.OK;
    }
    LocalClusterStatus ready =
        new ClusterStatusWait(supervisor)
            .awaitStatus(
                status -> added.stream().allMatch(worker -> isUp(worker, status)),
                "did not start in time; see its log in " + console.home().folder());
    ready.services().stream()
        .filter(service -> added.contains(service.name()))
        .forEach(service -> console.print(service.name() + " is up at " + service.address() + "."));
    return ExitCode.OK;
  }

  /** Returns false also while the status does not list the new worker yet. */
  private static boolean isUp(String worker, LocalClusterStatus ready) {
    return ready.services().stream()
        .anyMatch(service -> service.name().equals(worker) && service.isUp());
  }
}
