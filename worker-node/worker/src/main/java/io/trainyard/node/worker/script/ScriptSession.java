package io.trainyard.node.worker.script;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.team.Person;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.script.ScriptHost;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt of a queued script, from fetching its folder to sending its end. */
final class ScriptSession implements TrainingSession, Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptSession.class);

  private static final ScriptEnd CANCELLED = new ScriptEnd(RunState.CANCELLED, null, null);

  /** With the time for the processes, this fits into that of a shutdown. */
  private static final Duration SHUTDOWN_PATIENCE = Duration.ofSeconds(4);

  private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
  private final CompletableFuture<ScriptEnd> stopped = new CompletableFuture<>();
  private final AttemptSpec attempt;
  private final ScriptSpec script;
  private final TrainingSessionListener listener;
  private final ScriptResources resources;
  private final GpuLease gpus;
  private final ScriptWorkspace workspace;
  private final @Nullable Resumption resumed;
  private final List<ScriptFile> restored;
  private final @Nullable RankLaunch ranks;
  private volatile boolean shuttingDown;
  private volatile boolean maySave;
  private boolean announced;

  ScriptSession(
      AttemptSpec attempt,
      Run run,
      TrainingSessionListener listener,
      ScriptResources resources,
      GpuLease gpus) {
    this.attempt = attempt;
    this.script = attempt.spec().asScript().orElseThrow();
    this.listener = listener;
    this.resources = resources;
    this.gpus = gpus;
    this.resumed = run.resumed();
    List<ScriptFile> files =
        run.ranks().isPresent() ? RankPlace.asOneFolder(run.files()) : run.files();
    this.restored = files.stream().filter(file -> !file.describesRun()).toList();
    List<RankPlace> places = run.lastAttempt().orElseThrow().places();
    int place = resources.placeIn(run);
    this.ranks = run.ranks().map(it -> new RankLaunch(attempt, it, places, place)).orElse(null);
    this.workspace = resources.workspaceOf(run, attempt.attempt());
  }

  /** The master ends the run when it gets the end, so the outcome counts only if that fails. */
  @Override
  public void run() {
    SessionOutcome outcome = new SessionOutcome.Stopped(0);
    try (gpus) {
      OwnerOnly.restrict(Files.createDirectories(resources.root()));
      ResultSink sink = resources.sinkFor(workspace);
      LockFile running =
          workspace.occupy(Objects.requireNonNullElse(attempt.spec().name(), script.title()));
      try (running) {
        start(sink);
      } finally {
        sink.release();
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("The script of run {} has failed", attempt.runId(), e);
      outcome =
          new SessionOutcome.TemporaryFailure(RunError.of(EndReasons.INTERNAL, describe(e)), 0);
      // The outcome counts only for the first worker, and only before its start.
      if (ranks != null && !announced && (ranks.place() > 0 || begun.getNow(false))) {
        resources.withdraw(workspace, "could not run the script: " + describe(e));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      listener.ended(outcome);
    }
  }

  private void start(ResultSink sink) throws IOException, InterruptedException {
    // A backup may have found no running script just before the workspace was occupied.
    if (resources.workspaces().obstacle().isPresent()) {
      throw new IOException(resources.computer() + " takes no further scripts for now.");
    }
    listener.ready(resources.starts().apply(attempt.runId()));
    if (begun.join()) {
      host(sink);
    }
  }

  private void host(ResultSink sink) throws IOException, InterruptedException {
    try (ScriptHost host = ScriptHost.open(workspace.spool(), sink)) {
      var _ =
          stopped.thenAcceptAsync(
              why -> {
                if (maySave) {
                  host.setGrace(ScriptWorkspaces.TIME_TO_SAVE);
                }
                host.stop(why);
              },
              DaemonThreads.perTask("script-stop"));
      // The master stops the ranks of a worker also while it prepares them.
      var _ = host.whenStopped().thenAccept(stopped::complete);
      if (resumed != null) {
        host.continueAfter(resumed.steps());
      }
      Steps steps = new Steps(host, stopped);
      int most = ranks == null ? FileSnapshots.MAX_FILES : ranks.mostSnapshots();
      FileSnapshots snapshots = new FileSnapshots(workspace, sink, restored, most, steps::say);
      ScriptEnd end =
          execute(
              new ScriptFolder(
                  workspace.path().toRealPath(),
                  Objects.requireNonNull(script.job()),
                  resources.archives(),
                  steps),
              snapshots,
              sink);
      gpus.close();
      if (ranks != null) {
        end = stopped.isDone() ? RankLaunch.asLoss(stopped.join()) : end;
        RankLaunch.announce(sink, end);
        announced = true;
      }
      if (!host.finish(collect(end, sink, steps), this::patience)) {
        LOG.warn("The rest of run {} waits in {}", attempt.runId(), workspace.path());
      }
    }
  }

  /** Returns the end of the run, which is no success without its results. */
  private ScriptEnd collect(ScriptEnd end, ResultSink sink, Steps steps) {
    try {
      sink.collectResults(steps::say).forEach(steps.host()::keep);
      return end;
    } catch (IOException | RuntimeException e) {
      steps.say("The results cannot be collected: " + describe(e));
      return end.state() == RunState.SUCCEEDED ? failed("could not collect the results.") : end;
    }
  }

  /** After this time without the master, the worker is free again, and the rest follows later. */
  private Duration patience() {
    Duration usual =
        stopped.isDone() ? ScriptLimits.NO_CONTACT : ScriptLimits.FAILURE_WITHOUT_CONTACT;
    return shuttingDown ? SHUTDOWN_PATIENCE : usual;
  }

  private ScriptEnd execute(ScriptFolder folder, FileSnapshots snapshots, ResultSink sink)
      throws InterruptedException {
    String person = Person.nameOf(attempt.spec().submittedBy());
    folder.steps().host().hide(script.command(), folder.job().variables());
    try (ScriptCache cache = resources.cache(person)) {
      folder.fill(cache);
      Enclosure enclosure =
          new Enclosure(folder, resources.sandbox(person), cache, System.getenv());
      enclosure.give(gpus);
      PythonEnvironment python = PythonEnvironment.prepare(folder, cache, enclosure);
      List<String> own = python.command(script.command());
      List<String> command =
          ranks != null && ranks.ranks().processes() > 1 ? python.inRanks(own) : own;
      folder.restore(restored);
      new WrittenFiles(workspace).noteOriginals();
      folder.steps().checkStop();
      Map<String, String> variables = variables(folder, python);
      if (ranks != null) {
        variables.putAll(ranks.await(sink, resources, folder.steps()));
        hideTicket(folder, variables);
      }
      return snapshots.during(() -> enclosure.run(command, variables));
    } catch (CancellationException e) {
      return stopped.join();
    } catch (IOException | UncheckedIOException | TrainyardException e) {
      return stopped.getNow(failed("could not prepare the script: " + describe(e)));
    }
  }

  private void hideTicket(ScriptFolder folder, Map<String, String> variables) {
    Map<String, String> secrets = new HashMap<>(folder.job().variables());
    secrets.compute(RankLaunch.HUB, (name, _) -> variables.get(name));
    folder.steps().host().hide(script.command(), secrets);
  }

  /** The worker itself has one thread for these libraries, which would slow a script down. */
  private Map<String, String> variables(ScriptFolder folder, PythonEnvironment python) {
    Map<String, String> variables = new HashMap<>(python.variables());
    int sharers = ranks == null ? 1 : ranks.neighbours();
    String threads = Integer.toString(Math.max(1, ComputeThreads.shared().limit() / sharers));
    for (String name : List.of("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS")) {
      variables.put(name, folder.job().variables().getOrDefault(name, threads));
    }
    if (folder.job().variables().entrySet().containsAll(ScriptJob.NO_HOOKS.entrySet())) {
      variables.putAll(ScriptJob.NO_HOOKS);
    }
    folder.data().ifPresent(data -> variables.put("TRAINYARD_DATA", data.toString()));
    return variables;
  }

  /** The messages of Java's own exceptions are often only a path. */
  private static String describe(Exception e) {
    return e.getClass() == IOException.class || e instanceof TrainyardException
        ? String.valueOf(e.getMessage())
        : e.toString();
  }

  private ScriptEnd failed(String why) {
    return new ScriptEnd(RunState.FAILED, resources.workerId() + " " + why, null);
  }

  @Override
  public void begin() {
    begun.complete(true);
  }

  @Override
  public void stop() {
    stop(CANCELLED);
  }

  @Override
  public void saveAndStop() {
    shuttingDown = true;
    stop(shutDown());
  }

  private ScriptEnd shutDown() {
    return failed("was shut down while it ran the script. Resume it to go on with its files.");
  }

  @Override
  public void recheckPermission() {
    String person = Person.nameOf(attempt.spec().submittedBy());
    try {
      if (!resources.allows(person)) {
        stop(failed("no longer allows scripts of " + person + "."));
      } else if (resources.workspaces().mustStop()) {
        maySave = true;
        stop(shutDown());
      }
    } catch (IOException e) {
      LOG.warn("Whether the script must stop is unknown: {}", e.toString());
    }
  }

  private void stop(ScriptEnd why) {
    stopped.complete(why);
    begun.complete(false);
  }

  @Override
  public void steer(List<Steering> pending) {
    // A script has no settings that the cluster could change.
  }

  @Override
  public RunProgress progress() {
    return RunProgress.ofOneWorker(
        attempt.runId(), attempt.attempt(), RunProgress.Phase.TRAINING, 0, 0, 0, 0, null, null);
  }

  @Override
  public long steps() {
    return 0;
  }

  @Override
  public Duration cpuTime() {
    return Duration.ZERO;
  }

  @Override
  public boolean isWaiting() {
    return true;
  }
}
