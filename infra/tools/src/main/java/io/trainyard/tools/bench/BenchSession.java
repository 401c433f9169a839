package io.trainyard.tools.bench;

import io.trainyard.cli.await.Poller;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.time.Clock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running cluster and the runs that the bench submits to it. Closing the session cancels them.
 * For one thread.
 *
 * @param nanos monotonic time
 */
record BenchSession(
    BenchClusterReader reader,
    OpenBenchRuns openRuns,
    TerminalOutput output,
    Clock clock,
    LongSupplier nanos)
    implements AutoCloseable {

  /** Starts the cluster if necessary. With JSON output, its progress goes to the error stream. */
  static BenchSession open(CommandContext context, boolean json) {
    TerminalOutput output = context.terminal();
    TrainyardClient client = context.ensureUp(json);
    return new BenchSession(
        new BenchClusterReader(client, Poller.onDaemonThread()),
        OpenBenchRuns.withShutdownHook(client, output),
        output,
        context.clock(),
        System::nanoTime);
  }

  TrainyardClient client() {
    return reader.client();
  }

  void notice(String text) {
    output.notice(text);
  }

  /** Describes the cluster, and warns if other runs keep it busy. */
  BenchReport.Cluster describeCluster() {
    BenchReport.Cluster cluster = reader.cluster();
    if (cluster.busy() > 0) {
      notice("Other runs slow the measurements down: " + cluster.busy() + ".");
    }
    return cluster;
  }

  BenchRun submit(@Nullable ModelType model, TaskRequest request) {
    String runId = openRuns.submit(model, request);
    return new BenchRun(client(), openRuns, runId, new RunTimingListener(clock, nanos));
  }

  @Override
  public void close() {
    openRuns.close();
    reader.poller().close();
  }
}
