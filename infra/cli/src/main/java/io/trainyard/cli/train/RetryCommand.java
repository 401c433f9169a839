package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.script.QueuedScript;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trainyard retry}: trains again with the settings of a finished run. */
@Command(name = "retry", mixinStandardHelpOptions = true)
public final class RetryCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  @Mixin private final FollowOptions how = new FollowOptions();

  public RetryCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    RunView parent = RunLookup.find(context.client(), run);
    if (parent.script() != null) {
      return QueuedScript.of(context, how.json(), how.detach())
          .run(() -> context.client().runs().retry(parent.runId()));
    }
    return new SubmitAndFollow(context, how)
        .run((client, view) -> client.runs().retry(parent.runId()));
  }
}
