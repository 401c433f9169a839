package io.trainyard.cli.run;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import picocli.CommandLine.Command;

/** {@code trainyard pause}: pauses runs, which frees their slots. */
@Command(name = "pause", mixinStandardHelpOptions = true)
public final class PauseCommand extends MultiRunCommand {
  public PauseCommand(CommandContext context) {
    super(context);
  }

  @Override
  RunView send(RunsClient runs, String runId) {
    return runs.pause(runId);
  }
}
