package io.trainyard.cli.window;

import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.ExitCode;

/**
 * The JVM of the control center. It closes its output when its window is closed, and may then still
 * write its class archive, which takes long while a cluster starts.
 */
record WindowProcess(Process process) {

  /**
   * Passes the output on and waits until the process ends.
   *
   * @param archiveLimit how long the process may continue without its window; the next one writes
   *     the archive if this one could not
   * @return the exit code
   */
  int await(OutputStream output, Duration archiveLimit) throws IOException, InterruptedException {
    // A signal reaches only this JVM, and would leave the window open.
    Runtime.getRuntime().addShutdownHook(new Thread(process.toHandle()::destroy, "close-window"));
    try (InputStream lines = process.getInputStream()) {
      lines.transferTo(output);
    }
    if (process.waitFor(archiveLimit.toMillis(), TimeUnit.MILLISECONDS)) {
      return process.exitValue();
    }
    process.destroyForcibly().waitFor();
    return ExitCode.OK;
  }

  /**
   * Like {@link #await}, for a window that nobody can see or close.
   *
   * @param limit how long the whole process may run; after that it is ended, and has failed
   */
  int awaitEnd(OutputStream output, Duration limit) throws IOException, InterruptedException {
    // Process.destroyForcibly would close the output while it is read.
    CompletableFuture.delayedExecutor(
            limit.toMillis(), TimeUnit.MILLISECONDS, DaemonThreads.perTask("window-limit"))
        .execute(process.toHandle()::destroyForcibly);
    return await(output, limit);
  }
}
