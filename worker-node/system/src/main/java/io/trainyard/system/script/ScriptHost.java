package io.trainyard.system.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.Secrets;
import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.script.queue.GpuLoad;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The one sender of a script's runs, from {@link #open} to {@link #finish}. In between it can run
 * several processes one after another, such as pip and then the script. Thread-safe.
 */
public final class ScriptHost implements AutoCloseable {
  private final CompletableFuture<ScriptEnd> stopped = new CompletableFuture<>();
  private final String secret = ScriptRelay.newSecret();
  private final Spool spool;
  private final CommandRuns group;
  private final SpoolSender sender;
  private final BatchCutter batches;

  private volatile Duration grace = ProcessTree.GRACE;

  private ScriptHost(Spool spool, ScriptSink sink) {
    ScriptEnd cancelled = new ScriptEnd(RunState.CANCELLED, "The run was cancelled.", null);
    this.spool = spool;
    this.group = new CommandRuns(spool, sink, secret, () -> stop(cancelled));
    this.sender = group.first().sender();
    this.batches = group.first().batches();
  }

  /**
   * Begins to send heartbeats. A receipt that says CANCELLED stops the script.
   *
   * @param spool a new folder of this run alone, which is deleted once all of it is delivered
   */
  public static ScriptHost open(Path spool, ScriptSink sink) throws IOException {
    Files.createDirectories(spool);
    OwnerOnly.restrict(spool);
    ScriptHost host =
        new ScriptHost(
            Spool.lock(spool).orElseThrow(() -> new IOException(spool + " is in use")), sink);
    host.group.start();
    return host;
  }

  /**
   * Ends and delivers what a host has left behind. Returns false if its host lives, or as {@link
   * #finish}.
   */
  public static boolean deliver(Path folder, ScriptSink sink, Duration patience)
      throws IOException, InterruptedException {
    Spool spool = Spool.lock(folder).orElse(null);
    if (spool == null) {
      return false;
    }
    try (CommandRuns group = new CommandRuns(spool, sink, ScriptRelay.newSecret(), () -> {})) {
      ScriptGuard.endListed(Spool.processList(folder));
      for (Map.Entry<String, Path> file : sink.collectResults(sink::notice).entrySet()) {
        spool.addFile(file.getKey(), file.getValue());
      }
      group.resume();
      return group.finish(
          spool.end().orElse(new ScriptEnd(RunState.FAILED, ExitReason.HOST_KILLED, null)),
          () -> patience);
    }
  }

  /** Masks the secrets of this command, and these values, in the output, settings and reason. */
  public void hide(List<String> command, Map<String, String> variables) {
    batches.hide(Secrets.hiding(command, variables));
  }

  /** Lets the first run count on from the steps of its earlier attempts. */
  public void continueAfter(Resumption.Steps steps) {
    group.first().continueAfter(steps);
  }

  public ScriptEnd run(ScriptLaunch launch) throws InterruptedException {
    hide(launch.command(), Map.of());
    return run(launch, Confinement.NONE);
  }

  /** Blocks until the process and its descendants have ended. One that cannot start has FAILED. */
  public ScriptEnd run(ScriptLaunch launch, Confinement confinement) throws InterruptedException {
    try (GpuLoad gpus =
        new GpuLoad(values -> group.newest().batches().addAtLastStep(values), sender::notice)) {
      gpus.start(System.getenv(), confinement::gpus, Duration.ofSeconds(5));
      return run(launch, confinement, batches::print);
    }
  }

  /** The same for a program such as pip, whose output is not that of the script. */
  public ScriptEnd prepare(ScriptLaunch launch, Confinement confinement)
      throws InterruptedException {
    return run(launch, confinement, batches::printError);
  }

  private synchronized ScriptEnd run(
      ScriptLaunch launch, Confinement confinement, Consumer<String> output)
      throws InterruptedException {
    if (stopped.isDone()) {
      return stopped.join();
    }
    ExitReason exit = new ExitReason();
    ScriptInput input = new ScriptInput(batches, spool, exit, sender::notice);
    try (ScriptRelay relay = new ScriptRelay(secret, group, exit, launch.command())) {
      int code =
          new ScriptProcess(launch, confinement, relay.url(), input)
              .run(stopped, () -> grace, output);
      ScriptEnd end = stopped.getNow(exit.of(code));
      return new ScriptEnd(
          end.state(), end.reason() == null ? null : batches.hidden(end.reason()), code);
    } catch (IOException e) {
      String program = batches.hidden(launch.command().get(0));
      String why = String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage());
      return new ScriptEnd(
          RunState.FAILED,
          "Cannot start %s: %s.%s"
              .formatted(
                  program,
                  why.replaceFirst(".*error: \\d+ \\((.*)\\).*|.*error=\\d+, (.*)", "$1$2"),
                  program.endsWith(".py") ? " Put python before it." : ""),
          null);
    }
  }

  /**
   * Ends the processes after their grace, and later ones at once. {@link #run} returns this end.
   */
  public void stop(ScriptEnd why) {
    stopped.complete(why);
  }

  /** Completes when the script is to stop, also because the master says so. */
  public CompletableFuture<ScriptEnd> whenStopped() {
    return stopped.copy();
  }

  /** Gives the processes this much time between the request to end and being killed. */
  public void setGrace(Duration timeToSave) {
    grace = timeToSave;
  }

  /** Adds a line to the run's output. */
  public void print(String line) {
    batches.printError(line);
  }

  /** Has the run keep the uncommitted changes of the script. */
  public void keepChanges(InputStream diff) {
    Path file = spool.folder().resolve("changes.diff");
    try {
      Files.copy(diff, file);
      spool.addFile(ScriptFile.CHANGES, file);
    } catch (IOException e) {
      sender.notice(Spool.failure(e));
    }
  }

  /** Has the run keep a file, which must stay until {@link #finish}. A refusal is printed. */
  public void keep(String name, Path file) {
    try {
      spool.addFile(name, file);
    } catch (IOException e) {
      sender.notice(Spool.failure(e));
    }
  }

  /**
   * Delivers what is left, and then the end.
   *
   * @param patience for how long the master may be away
   * @return false if the rest stays in the spool
   */
  public boolean finish(ScriptEnd end, Duration patience) throws InterruptedException {
    return finish(end, () -> patience);
  }

  /** The same, with a patience that can change meanwhile. */
  public boolean finish(ScriptEnd end, Supplier<Duration> patience) throws InterruptedException {
    return group.finish(end, patience);
  }

  /** Stops the processes and the sending, without an end. */
  @Override
  public void close() {
    stop(new ScriptEnd(RunState.CANCELLED, null, null));
    // Waits for run.
    synchronized (this) {
      group.close();
    }
  }
}
