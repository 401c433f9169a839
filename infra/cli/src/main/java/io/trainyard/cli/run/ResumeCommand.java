package io.trainyard.cli.run;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import picocli.CommandLine.Command;

/** {@code trainyard resume}: queues paused runs again. */
@Command(name = "resume", mixinStandardHelpOptions = true)
public final class ResumeCommand extends MultiRunCommand {
  public ResumeCommand(CommandContext context) {
    super(context);
  }

  @Override
  RunView send(RunsClient runs, String runId) {
    return runs.resume(runId);
  }
}
