package io.trainyard.cli.worker;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.cluster.ProcessCommand;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.control.SupervisorClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "remove", aliases = "rm", mixinStandardHelpOptions = true)
public final class WorkerRemoveCommand extends ProcessCommand {
  @Parameters(paramLabel = "WORKER", descriptionKey = "worker")
  private String worker = "";

  public WorkerRemoveCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws Exception {
    WorkerCommand.requireLocalCluster(cluster);
    SupervisorClient supervisor = new SupervisorClient(console.home());
    supervisor.removeWorker(worker);
    var unused =
        new ClusterStatusWait(supervisor)
            .awaitStatus(
                status ->
                    status.services().stream().noneMatch(service -> service.name().equals(worker)),
                "did not stop in time");
    console.print("Removed " + worker + ". If it had a run, another worker continues it.");
    return ExitCode.OK;
  }
}
