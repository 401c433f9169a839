package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.contract.run.ContinueRequest;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard continue}: trains the model of a finished run for more epochs. */
@Command(name = "continue", mixinStandardHelpOptions = true)
public final class ContinueCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  @Option(names = "--epochs", paramLabel = "N", required = true)
  private int epochs;

  @Option(names = "--from", paramLabel = "last|best")
  private @Nullable String from;

  @Mixin private final FollowOptions how = new FollowOptions();

  public ContinueCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    ContinueRequest request = UsageException.ifRefused(() -> new ContinueRequest(epochs, from));
    return new SubmitAndFollow(context, how)
        .run((client, view) -> client.runs().proceed(RunLookup.find(client, run).runId(), request));
  }
}
