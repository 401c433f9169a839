package io.trainyard.cli.cluster;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.NothingChangedException;
import io.trainyard.localcluster.control.Downtime;
import io.trainyard.localcluster.control.LocalStart;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.system.download.Download;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a backup or a restore, and starts Trainyard again however it ends. Ctrl+C cancels it, and
 * the process then waits until it is taken back. For one use.
 */
final class JobRunner {
  private static final int CANCELLED = 130;

  private final Console console;
  private final TrainyardHome home;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private Optional<SupervisorOptions> before = Optional.empty();
  private boolean cancelled;
  private boolean working = true;

  JobRunner(Console console, TrainyardHome home) {
    this.console = console;
    this.home = home;
  }

  static void refuseContainers(ChosenCluster cluster) {
    if (cluster.isCompose()) {
      throw new UsageException(
          "This works without containers only; see Backup in docs/operate/compose.md.");
    }
  }

  static Download.Progress progress(Console console) {
    return (done, total) ->
        console.showTransient(QuantityFormat.bytes(done) + " of " + QuantityFormat.bytes(total));
  }

  /** Returns the exit code. Runs {@code report} once the job is finished. */
  int run(Job job, String stopping, Job.Step report) throws IOException, InterruptedException {
    Thread main = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> cancel(main), "cancel"));
    int exitCode;
    try {
      exitCode = attempt(job, stopping, report);
    } catch (IOException | InterruptedException | RuntimeException | Error failure) {
      restartAfterFailure();
      throw failure;
    }
    restart();
    return exitCode;
  }

  /** If the start fails too, its error must not replace that of the job. */
  private void restartAfterFailure() throws InterruptedException {
    try {
      restart();
    } catch (IOException | LocalClusterException e) {
      console.print(Words.safe(e.getMessage() + " Trainyard is stopped; type `trainyard start`."));
    }
  }

  private int attempt(Job job, String stopping, Job.Step report)
      throws IOException, InterruptedException {
    try {
      work(job, stopping);
    } catch (InterruptedException | NothingChangedException e) {
      if (!endWork()) {
        throw e;
      }
      console.print("The " + job.commit().description() + " was cancelled. Nothing has changed.");
      return CANCELLED;
    }
    report.run();
    return 0;
  }

  private void work(Job job, String stopping) throws IOException, InterruptedException {
    Downtime downtime =
        new Downtime(home, () -> console.print(stopping), note -> console.print(Words.safe(note)));
    try (downtime) {
      downtime.run(job);
    } finally {
      console.showTransient("");
      before = downtime.likeBefore();
    }
  }

  private void restart() throws IOException, InterruptedException {
    try {
      if (endWork()) {
        before.ifPresent(this::launch);
        return;
      }
    } finally {
      ended.complete(null);
    }
    new LocalClusterStartup(console).restart(before);
  }

  /** Whoever presses Ctrl+C does not want to wait until all is ready. */
  private void launch(SupervisorOptions options) {
    try {
      new LocalStart(options, console.environment(), status -> {}).launch();
      console.print("Trainyard starts again in the background; see `trainyard status`.");
    } catch (IOException | InterruptedException | LocalClusterException e) {
      console.print(Words.safe(e.getMessage() + " Trainyard is stopped; type `trainyard start`."));
    }
  }

  /** No interrupt comes after this. Returns whether the user has cancelled. */
  private synchronized boolean endWork() {
    working = false;
    if (cancelled) {
      var _ = Thread.interrupted();
    }
    return cancelled;
  }

  /** The JVM ends when this shutdown hook returns. */
  private void cancel(Thread main) {
    synchronized (this) {
      cancelled = true;
      if (working) {
        main.interrupt();
      }
    }
    ended.join();
  }
}
