package io.trainyard.cli.run;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.JsonLinesCommand;
import io.trainyard.cli.command.ListOptions;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.client.stream.EventStream;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.client.stream.StreamListener;
import io.trainyard.contract.telemetry.LogHistory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard logs}: shows the log lines of a run, or the live log of the whole cluster. */
@Command(name = "logs", mixinStandardHelpOptions = true)
public final class LogsCommand extends JsonLinesCommand {
  @Parameters(paramLabel = "RUN", arity = "0..1", descriptionKey = "reference.run")
  private @Nullable String run;

  @Option(names = {"-f", "--follow"})
  private boolean follow;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "500")
  private int limit;

  public LogsCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    ListOptions.checkLimit(limit);
    TrainyardClient client = context.client();
    LogView view = new LogView(context, json);
    if (run == null) {
      followCluster(client, view);
      return ExitCode.OK;
    }
    String id = RunLookup.find(client, run).runId();
    if (follow) {
      Duration unlimited = ChronoUnit.FOREVER.getDuration();
      try (RunFollower follower = new RunFollower(client, id, view::show, unlimited)) {
        follower.awaitEnd();
      }
    } else {
      LogHistory history = client.runs().logs(id, limit);
      history.lines().forEach(line -> view.show(new StreamEvent.Log(line)));
    }
    return ExitCode.OK;
  }

  /** Shows the log of the cluster until the stream is refused. */
  private static void followCluster(TrainyardClient client, LogView view)
      throws InterruptedException {
    CompletableFuture<Void> over = new CompletableFuture<>();
    StreamListener listener =
        event -> {
          try {
            view.show(event);
          } catch (RuntimeException e) {
            over.completeExceptionally(e);
          }
          if (event instanceof StreamEvent.Refused refused) {
            over.completeExceptionally(refused.why());
          }
        };
    EventStream stream = client.stream(null, listener);
    try {
      FutureWait.await(over);
    } finally {
      stream.close();
    }
  }
}
