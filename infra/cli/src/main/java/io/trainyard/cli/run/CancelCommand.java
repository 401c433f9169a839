package io.trainyard.cli.run;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import picocli.CommandLine.Command;

/** {@code trainyard cancel}: cancels runs. */
@Command(name = "cancel", mixinStandardHelpOptions = true)
public final class CancelCommand extends MultiRunCommand {
  public CancelCommand(CommandContext context) {
    super(context);
  }

  @Override
  RunView send(RunsClient runs, String runId) {
    return runs.cancel(runId);
  }
}
