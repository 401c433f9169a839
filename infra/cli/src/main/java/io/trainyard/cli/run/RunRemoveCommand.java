package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.TrainyardClient;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "rm", mixinStandardHelpOptions = true)
public final class RunRemoveCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "RUN", arity = "1..*", descriptionKey = "reference.runs")
  private List<String> runs = List.of();

  public RunRemoveCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    TrainyardClient client = context.client();
    return ForEachRun.run(
        RunLookup.ids(client, runs),
        context.terminal(),
        id -> {
          client.runs().remove(id);
          context.terminal().print("Run " + id + " was removed.");
        });
  }
}
