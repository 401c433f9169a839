package io.trainyard.cli.script;

import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.system.script.ScriptHost;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this program alive after Ctrl+C until the script has ended and its run is sent, and then
 * exits with the script's code. A signal that has reached only this program stops the script.
 */
final class Interruption implements AutoCloseable {
  private static final ScriptEnd INTERRUPTED = new ScriptEnd(RunState.CANCELLED, null, null);

  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
  private final ShutdownHook hook = new ShutdownHook("interruption", this::outlastScript);
  private final ScriptHost host;

  /**
   * Dies of a signal that the terminal sends to all its processes, and so shows that the script has
   * got it, too. A second one would break off the saving of a checkpoint. Windows always tells all.
   */
  private final @Nullable Process witness;

  private volatile boolean signalled;

  Interruption(ScriptHost host) throws IOException {
    this.host = host;
    witness = SystemRequirements.isWindows() ? null : new ProcessBuilder("/bin/sh").start();
    hook.install();
  }

  /** Returns the end of the run. A script may well exit with 0 after Ctrl+C. */
  ScriptEnd after(ScriptEnd end) {
    boolean interrupted = signalled || (witness != null && !witness.isAlive());
    return interrupted ? new ScriptEnd(RunState.CANCELLED, null, end.exitCode()) : end;
  }

  void exitWith(int code) {
    exitCode.complete(code);
  }

  private void outlastScript() {
    signalled = true;
    boolean running = !exitCode.isDone();
    if (witness != null
        && witness.onExit().completeOnTimeout(witness, 1, TimeUnit.SECONDS).join().isAlive()) {
      host.stop(INTERRUPTED);
    }
    int code = exitCode.join();
    if (!closed.copy().completeOnTimeout(false, running ? 5 : 0, TimeUnit.SECONDS).join()) {
      // Ends the wait for the master, so that the command can say what remains.
      host.close();
      var _ = closed.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }
    Runtime.getRuntime().halt(code);
  }

  @Override
  public void close() {
    exitCode.complete(1);
    closed.complete(true);
    if (witness != null) {
      witness.destroyForcibly();
    }
    hook.close();
  }
}
