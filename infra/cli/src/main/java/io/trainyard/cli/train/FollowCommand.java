package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.script.QueuedScript;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that sends a request for an existing run, and follows the resulting training. */
public abstract class FollowCommand implements Callable<Integer> {
  final CommandContext context;

  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  @Mixin final FollowOptions how = new FollowOptions();

  FollowCommand(CommandContext context) {
    this.context = context;
  }

  RunView findRun() {
    return RunLookup.find(context.client(), run);
  }

  /** {@code trainyard retry}: trains again with the settings of a finished run. */
  @Command(name = "retry", mixinStandardHelpOptions = true)
  public static final class Retry extends FollowCommand {

    public Retry(CommandContext context) {
      super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      RunView parent = findRun();
      if (parent.script() != null) {
        return QueuedScript.of(context, how.json, how.detach)
            .run(() -> context.client().runs().retry(parent.runId()));
      }
      return new SubmitAndFollow(context, how)
          .run((client, view) -> client.runs().retry(parent.runId()));
    }
  }

  /** {@code trainyard continue}: trains the model of a finished run for more epochs. */
  @Command(name = "continue", mixinStandardHelpOptions = true)
  public static final class Continue extends FollowCommand {

    @Option(names = "--epochs", paramLabel = "N", required = true)
    private int epochs;

    @Option(names = "--from", paramLabel = "last|best")
    private @Nullable String from;

    public Continue(CommandContext context) {
      super(context);
    }

    @Override
    public Integer call() throws InterruptedException {
      ContinueRequest request = UsageException.ifRefused(() -> new ContinueRequest(epochs, from));
      return new SubmitAndFollow(context, how)
          .run((client, view) -> client.runs().proceed(findRun().runId(), request));
    }
  }

  /** {@code trainyard stop}: ends a training early, and follows the run to its verdict. */
  @Command(name = "stop", mixinStandardHelpOptions = true)
  public static final class Stop extends FollowCommand {

    public Stop(CommandContext context) {
      super(context);
    }

    @Override
    public Integer call() throws InterruptedException {
      String runId = findRun().runId();
      return new SubmitAndFollow(context, how).stop(runId);
    }
  }
}
