package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.JsonLinesCommand;
import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunView;
import java.util.List;
import picocli.CommandLine.Parameters;

/** A command that sends the same request for each given run and prints the new states. */
abstract class MultiRunCommand extends JsonLinesCommand {
  @Parameters(paramLabel = "RUN", arity = "1..*", descriptionKey = "reference.runs")
  private List<String> runs = List.of();

  MultiRunCommand(CommandContext context) {
    super(context);
  }

  abstract RunView send(RunsClient runs, String runId);

  String describe(RunView run) {
    String state = RunText.state(run.state(), run.reason(), context.terminal().style());
    return "Run " + run.runId() + " is " + state;
  }

  @Override
  public Integer call() {
    TrainyardClient client = context.client();
    List<String> ids = RunLookup.ids(client, runs);
    return ForEachRun.run(
        ids,
        context.terminal(),
        id -> {
          RunView run = send(client.runs(), id);
          context.terminal().printSentences(json, run, List.of(describe(run)));
        });
  }
}
