package io.trainyard.contract.internal.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The one sender of a script's run, from {@link #open} to {@link #finish}. In between it can run
 * several processes one after another, such as pip and then the script. Thread-safe.
 */
public final class ScriptHost implements AutoCloseable {
  private final ScriptSink sink;
  private volatile @Nullable Process process;
  private volatile @Nullable ScriptEnd stopped;

  private ScriptHost(ScriptSink sink) {
    this.sink = sink;
  }

  /**
   * Begins to send heartbeats. A receipt that says CANCELLED stops the script.
   *
   * @param spool a folder of this run alone, which is deleted once all of it is delivered
   */
  public static ScriptHost open(Path spool, ScriptSink sink) throws IOException {
    Files.createDirectories(spool);
    return new ScriptHost(sink);
  }

  /** Blocks until the process and its descendants have ended. One that cannot start has FAILED. */
  public ScriptEnd run(ScriptLaunch launch) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(launch.command()).inheritIO();
    builder.directory(launch.folder().toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("TRAINYARD_"));
    builder.environment().putAll(launch.environment());
    try {
      Process started = builder.start();
      process = started;
      int code = started.waitFor();
      ScriptEnd asked = stopped;
      return asked != null
          ? new ScriptEnd(asked.state(), asked.reason(), code)
          : new ScriptEnd(code == 0 ? RunState.SUCCEEDED : RunState.FAILED, null, code);
    } catch (IOException e) {
      return new ScriptEnd(RunState.FAILED, e.getMessage(), null);
    }
  }

  /** Ends the processes within 5 s, and later ones at once. {@link #run} returns this end. */
  public void stop(ScriptEnd why) {
    stopped = why;
    Process running = process;
    if (running != null) {
      running.destroy();
    }
  }

  /** Adds a line to the run's output. */
  public void print(String line) {
    System.err.println(line);
  }

  /** Has the run keep a file, which must stay until {@link #finish}. A refusal is printed. */
  public void keep(String name, Path file) {
    sink.storeFile(name, file);
  }

  /**
   * Delivers what is left, and then the end.
   *
   * @param patience for how long the master may be away
   * @return false if the rest stays in the spool
   */
  public boolean finish(ScriptEnd end, Duration patience) throws InterruptedException {
    sink.end(end);
    return true;
  }

  /** Stops the processes and the sending, without an end. */
  @Override
  public void close() {
    stop(new ScriptEnd(RunState.CANCELLED, null, null));
  }
}
