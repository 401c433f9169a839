package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.RunLookup;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trainyard stop}: ends a training early, and follows the run to its verdict. */
@Command(name = "stop", mixinStandardHelpOptions = true)
public final class StopCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  @Mixin private final FollowOptions how = new FollowOptions();

  public StopCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    String runId = RunLookup.find(context.client(), run).runId();
    return new SubmitAndFollow(context, how).stop(runId);
  }
}
