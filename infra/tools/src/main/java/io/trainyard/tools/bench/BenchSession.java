package io.trainyard.tools.bench;

import io.trainyard.cli.await.Poller;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A running cluster and the runs that the bench submits to it. Unfinished runs are cancelled when
 * the bench ends, also after a failure or Ctrl+C. Thread-safe.
 */
final class BenchSession implements AutoCloseable {
  private final TrainyardClient client;
  private final BenchClusterReader reader;
  private final TerminalOutput terminal;
  private final Clock clock;
  private final Set<String> open = new LinkedHashSet<>();
  private final ShutdownHook hook = new ShutdownHook("bench-interruption", this::cancelAll);
  private boolean stopped;

  /** Starts the cluster if necessary. With JSON output, its progress goes to the error stream. */
  BenchSession(CommandContext context, boolean json) {
    this.terminal = context.terminal();
    this.client = context.ensureUp(json);
    this.reader = new BenchClusterReader(client, Poller.onDaemonThread());
    this.clock = context.clock();
    hook.install();
  }

  TrainyardClient client() {
    return client;
  }

  BenchClusterReader reader() {
    return reader;
  }

  Clock clock() {
    return clock;
  }

  void notice(String text) {
    terminal.notice(text);
  }

  /** Describes the cluster, and warns if other runs keep it busy. */
  BenchReport.Cluster describeCluster() {
    BenchReport.Cluster cluster = reader.cluster();
    if (cluster.busy() > 0) {
      notice("Other runs slow the measurements down: " + cluster.busy() + ".");
    }
    return cluster;
  }

  /** Holds the lock during the request, so that the cancellation at the end misses no run. */
  synchronized BenchRun submit(@Nullable ModelType model, TaskRequest request) {
    if (stopped) {
      throw new TrainyardException(ErrorCode.NOT_READY, "The bench is stopping.");
    }
    RunsClient runs = client.runs();
    String id = (model == null ? runs.submit(request) : runs.submit(model, request)).runId();
    open.add(id);
    return new BenchRun(this, id);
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
        notice("Cancelled run " + id + ".");
      } catch (TrainyardException e) {
        notice(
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
    reader.poller().close();
  }
}
