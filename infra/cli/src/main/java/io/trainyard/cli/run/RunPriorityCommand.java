package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "priority", mixinStandardHelpOptions = true)
public final class RunPriorityCommand extends SingleRunCommand {
  @Parameters(index = "1", paramLabel = "N", descriptionKey = "n")
  private int priority;

  public RunPriorityCommand(CommandContext context) {
    super(context);
  }

  @Override
  void check() {
    UsageException.ifRefused(() -> new PriorityRequest(priority));
  }

  @Override
  RunView send(RunsClient runs, RunView known) {
    return runs.prioritize(known.runId(), priority);
  }

  @Override
  String describe(RunView run) {
    return "Run %s has priority %s; it is %s: %s"
        .formatted(run.runId(), run.priority(), run.state().name(), Words.safe(run.reason()));
  }
}
