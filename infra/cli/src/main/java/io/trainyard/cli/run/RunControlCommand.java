package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;

/** {@code trainyard pause}, {@code resume} and {@code cancel}. */
@Command(mixinStandardHelpOptions = true)
public final class RunControlCommand extends MultiRunCommand {
  private final BiFunction<RunsClient, String, RunView> request;

  public RunControlCommand(
      CommandContext context, BiFunction<RunsClient, String, RunView> request) {
    super(context);
    this.request = request;
  }

  @Override
  RunView send(RunsClient runs, String runId) {
    return request.apply(runs, runId);
  }
}
