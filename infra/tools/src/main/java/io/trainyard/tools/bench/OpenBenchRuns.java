package io.trainyard.tools.bench;

import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished runs that the bench has submitted. They are cancelled when the bench ends, also
 * after a failure or Ctrl+C. Thread-safe.
 */
final class OpenBenchRuns implements AutoCloseable {
  private final TrainyardClient client;
  private final TerminalOutput terminal;
  private final Set<String> open = new LinkedHashSet<>();
  private final ShutdownHook hook = new ShutdownHook("bench-interruption", this::cancelAll);
  private boolean stopped;

  private OpenBenchRuns(TrainyardClient client, TerminalOutput terminal) {
    this.client = client;
    this.terminal = terminal;
  }

  static OpenBenchRuns withShutdownHook(TrainyardClient client, TerminalOutput terminal) {
    OpenBenchRuns runs = new OpenBenchRuns(client, terminal);
    runs.hook.install();
    return runs;
  }

  /** Holds the lock during the request, so that the cancellation at the end misses no run. */
  synchronized String submit(@Nullable ModelType model, TaskRequest request) {
    if (stopped) {
      throw new TrainyardException(ErrorCode.NOT_READY, "The bench is stopping.");
    }
    String id =
        (model == null ? client.runs().submit(request) : client.runs().submit(model, request))
            .runId();
    open.add(id);
    return id;
  }

  synchronized void ended(String id) {
    open.remove(id);
  }

  /** Cancels a run unless it has ended. */
  void cancel(String id) {
    try {
      client.runs().cancel(id);
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.ILLEGAL_TRANSITION) {
        throw e;
      }
    }
  }

  private synchronized void cancelAll() {
    stopped = true;
    for (String id : open) {
      try {
        cancel(id);
        terminal.notice("Cancelled run " + id + ".");
      } catch (TrainyardException e) {
        terminal.notice(
            "Run %s could not be cancelled: %s Cancel it with `trainyard cancel %s`."
                .formatted(id, e.problem().detail(), id));
      }
    }
    open.clear();
  }

  @Override
  public void close() {
    hook.close();
    cancelAll();
  }
}
