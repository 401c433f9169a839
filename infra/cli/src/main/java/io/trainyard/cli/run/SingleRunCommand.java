package io.trainyard.cli.run;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import java.util.List;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** A command that sends a request for one run and prints the result. */
abstract class SingleRunCommand extends ClusterCommand {
  @Parameters(index = "0", paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  SingleRunCommand(CommandContext context) {
    super(context);
  }

  /** Throws a UsageException if the arguments are invalid for every run. */
  abstract void check();

  /**
   * Sends the request.
   *
   * @param known the run before the request
   */
  abstract RunView send(RunsClient runs, RunView known);

  /** Describes the run after the request; the text must be safe to print. */
  abstract String describe(RunView changed);

  @Override
  public Integer call() {
    check();
    RunsClient runs = context.client().runs();
    RunView changed = send(runs, RunLookup.find(context.client(), run));
    // Not wrapped, because the text can be a note with its own line breaks.
    context.terminal().printResult(json, changed, List.of(describe(changed)));
    return ExitCode.OK;
  }
}
