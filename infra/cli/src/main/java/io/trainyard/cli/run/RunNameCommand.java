package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "name", mixinStandardHelpOptions = true)
public final class RunNameCommand extends SingleRunCommand {
  @Parameters(index = "1", paramLabel = "NAME", descriptionKey = "name")
  private String name = "";

  public RunNameCommand(CommandContext context) {
    super(context);
  }

  @Override
  void check() {
    UsageException.ifRefused(() -> AnnotateRequest.named(name));
  }

  @Override
  RunView send(RunsClient runs, RunView known) {
    return runs.annotate(known.runId(), AnnotateRequest.named(name));
  }

  @Override
  String describe(RunView run) {
    return run.name() == null
        ? "Run " + run.runId() + " has no name."
        : "Run " + run.runId() + " has the name " + Words.safe(run.name()) + ".";
  }
}
