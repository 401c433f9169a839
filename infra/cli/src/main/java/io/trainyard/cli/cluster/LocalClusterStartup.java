package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.LocalStart;
import io.trainyard.localcluster.control.StartFailedException;
import io.trainyard.localcluster.control.SupervisorOptions;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Starts the embedded mode or the local cluster, and prints the progress. For one thread. */
public record LocalClusterStartup(Console console) {

  /**
   * Returns once it is ready, at once if it already was.
   *
   * @throws LocalClusterException if it could not be started; the log of this start is printed
   *     first
   */
  public LocalClusterStatus awaitReady(SupervisorOptions wanted)
      throws IOException, InterruptedException {
    return awaitReady(wanted, Map.of());
  }

  /** Also takes default values for the environment variables of a cluster that it starts. */
  public LocalClusterStatus awaitReady(SupervisorOptions wanted, Map<String, String> defaults)
      throws IOException, InterruptedException {
    StartProgressPrinter printer = new StartProgressPrinter(console);
    ShutdownHook hook = new ShutdownHook("background-hint", printer::interrupted);
    hook.install();
    try {
      return new LocalStart(wanted, console.environment(), printer).awaitReady(defaults);
    } catch (StartFailedException e) {
      printer.clear();
      e.excerpt().forEach(line -> console.errorWriter().println("  | " + line));
      throw e;
    } finally {
      printer.clear();
      hook.close();
    }
  }

  /** Does nothing if nothing ran before. */
  void restart(Optional<SupervisorOptions> before) throws IOException, InterruptedException {
    if (before.isPresent()) {
      var _ = awaitReady(before.get());
    }
  }
}
