package io.trainyard.cli.worker;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(name = "list", mixinStandardHelpOptions = true)
public final class WorkerListCommand extends ClusterCommand {
  public WorkerListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    WorkerList workers = context.client().cluster().workers();
    String empty =
        context.cluster().runsEmbedded()
            ? "No worker runs. One starts when there is work."
            : "The master has not received a heartbeat from any worker yet.";
    return answer(workers, table(workers), empty);
  }

  private Table table(WorkerList workers) {
    Map<String, String> names = json ? Map.of() : RunLookup.namesOnWorkers(context.client());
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
}
