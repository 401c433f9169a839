package io.trainyard.cli.run;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.TrainyardClient;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trainyard rm}: removes finished runs. */
@Command(
    name = "rm",
    mixinStandardHelpOptions = true,
    description = {
      "Delete runs that have ended, with their history and models.",
      "This cannot be undone. The command fails if the model of a run has a label, or if an unfinished run continues from it."
    },
    footerHeading = "%nExample:%n",
    footer = "  trainyard rm 3f2a")
public final class RunRemoveCommand implements Callable<Integer> {
  private final CommandContext context;

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "RUN", arity = "1..*", description = RunLookup.SEVERAL)
  private List<String> runs;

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
