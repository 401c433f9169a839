package io.trainyard.node.worker.script;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.file.OwnerOnly;
import io.trainyard.contract.internal.script.ScriptHost;
import io.trainyard.contract.internal.script.ScriptSink;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.team.Person;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.store.NamedThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  private volatile boolean shuttingDown;
  private @Nullable ScriptResults results;

  ScriptSession(
      AttemptSpec attempt,
      TrainingSessionListener listener,
      ScriptResources resources,
      GpuLease gpus) {
    this.attempt = attempt;
    this.script = Objects.requireNonNull(attempt.spec().script());
    this.listener = listener;
    this.resources = resources;
    this.gpus = gpus;
  }

  /** The master ends the run when it gets the end, so the outcome counts only if that fails. */
  @Override
  public void run() {
    SessionOutcome outcome = new SessionOutcome.Stopped(0);
    try (gpus) {
      OwnerOnly.restrict(Files.createDirectories(resources.root()));
      Path work = Files.createTempDirectory(Files.createDirectories(resources.workFolder()), "");
      ScriptSink sink = resources.sinks().apply(attempt.runId());
      listener.ready(resources.starts().apply(attempt.runId()));
      if (begun.join()) {
        host(work.toRealPath(), sink);
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("The script of run {} has failed", attempt.runId(), e);
      outcome =
          new SessionOutcome.TemporaryFailure(new RunError(EndReasons.INTERNAL, describe(e)), 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      listener.ended(outcome);
    }
  }

  private void host(Path work, ScriptSink sink) throws IOException, InterruptedException {
    try (ScriptHost host = ScriptHost.open(work.resolve("spool"), sink)) {
      var unused =
          stopped.thenAcceptAsync(
              host::stop, task -> NamedThreads.daemon("script-stop", task).start());
      Steps steps = new Steps(host, stopped);
      ScriptEnd end =
          execute(
              new ScriptFolder(
                  work, Objects.requireNonNull(script.job()), resources.archives(), steps));
      gpus.close();
      if (!host.finish(collect(end, steps), this::patience)) {
        LOG.warn("The last output of run {} has not reached the master", attempt.runId());
      }
    }
  }

  /** Returns the end of the run, which is no success without its results. */
  private ScriptEnd collect(ScriptEnd end, Steps steps) {
    if (shuttingDown) {
      return stopped.join();
    }
    try {
      if (results != null) {
        results.collect(steps.host()::keep, steps::say);
      }
      return end;
    } catch (IOException | RuntimeException e) {
      steps.say("The results cannot be collected: " + describe(e));
      return end.state() == RunState.SUCCEEDED ? failed("could not collect the results.") : end;
    }
  }

  /** The results outlast a night without the master, unless somebody wants the script gone. */
  private Duration patience() {
    Duration usual =
        stopped.isDone() ? ScriptLimits.NO_CONTACT : ScriptLimits.FAILURE_WITHOUT_CONTACT;
    return shuttingDown ? SHUTDOWN_PATIENCE : usual;
  }

  private ScriptEnd execute(ScriptFolder folder) throws InterruptedException {
    String person = Person.nameOf(attempt.spec().submittedBy());
    folder.steps().host().hide(script.command(), folder.job().variables());
    try (ScriptCache cache = resources.cache(person)) {
      folder.fill(cache);
      Enclosure enclosure =
          new Enclosure(folder, resources.sandbox(person), cache, System.getenv());
      enclosure.give(gpus);
      PythonEnvironment python = PythonEnvironment.prepare(folder, cache, enclosure);
      List<String> command = python.command(script.command());
      results = new ScriptResults(folder.folder(), folder.data());
      folder.steps().checkStop();
      return enclosure.run(command, variables(folder, python));
    } catch (CancellationException e) {
      return stopped.join();
    } catch (IOException | UncheckedIOException | TrainyardException e) {
      return stopped.getNow(failed("could not prepare the script: " + describe(e)));
    }
  }

  /** The worker itself has one thread for these libraries, which would slow a script down. */
  private Map<String, String> variables(ScriptFolder folder, PythonEnvironment python) {
    Map<String, String> variables = new HashMap<>(python.variables());
    String threads = Integer.toString(ComputeThreads.shared().limit());
    for (String name : List.of("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS")) {
      variables.put(name, folder.job().variables().getOrDefault(name, threads));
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
    stop(
        failed(
            "was shut down while it ran the script. A script is not started again unless you retry it."));
  }

  @Override
  public void recheckPermission() {
    String person = Person.nameOf(attempt.spec().submittedBy());
    if (!resources.allows(person)) {
      stop(failed("no longer allows scripts of " + person + "."));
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
    return new RunProgress(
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
