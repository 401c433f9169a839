package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard archive}: hides runs from the default list, or shows them again. */
@Command(name = "archive", mixinStandardHelpOptions = true)
public final class ArchiveCommand extends MultiRunCommand {
  @Option(names = "--undo")
  private boolean undo;

  public ArchiveCommand(CommandContext context) {
    super(context);
  }

  @Override
  RunView send(RunsClient runs, String runId) {
    return runs.annotate(runId, AnnotateRequest.archived(!undo));
  }

  @Override
  String describe(RunView run) {
    return "Run " + run.runId() + (run.archived() ? " is archived." : " is in the list again.");
  }
}
