package io.trainyard.node.worker.script;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingBackend;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.system.script.ScriptHost;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs scripts, and leaves all other runs to the engine. For the worker's thread. */
public final class ScriptBackend implements TrainingBackend {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptBackend.class);

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("script"));
  private final TrainingBackend engine;
  private final ScriptResources resources;
  private GpuLease reserved = GpuLease.NONE;
  private @Nullable Run reservedScript;

  public ScriptBackend(TrainingBackend engine, ScriptResources resources) {
    this.engine = engine;
    this.resources = resources;
    var _ =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("script-rest"))
            .scheduleWithFixedDelay(
                () -> resources.workspaces().all().forEach(this::deliverRest),
                0,
                2,
                TimeUnit.SECONDS);
  }

  @Override
  public Optional<String> reserve(Run run) {
    ScriptJob job = run.job().orElse(null);
    if (job == null) {
      return engine.reserve(run);
    }
    // If a promised sandbox fails, the permission is void.
    var _ = resources.offers().trySandbox();
    if (!resources.allows(run.person())) {
      return Optional.of("does not allow scripts of " + run.person());
    } else if (run.ranks().isPresent()
        && run.phase() instanceof RunPhase.Open open
        && !open.worker().equals(resources.workerId())) {
      return Optional.of("was not chosen for rank 0");
    } else if (scripts().obstacle() != null) {
      return Optional.of("takes no further scripts for now");
    }
    try {
      Optional<GpuLease> lease =
          GpuLease.take(resources.root().resolve("gpus"), scripts().gpus(), job.gpus());
      reserved = lease.orElse(GpuLease.NONE);
      reservedScript = run;
      return lease.isPresent() ? Optional.empty() : Optional.of("had too few free GPUs");
    } catch (IOException e) {
      return Optional.of("cannot reserve GPUs: " + e);
    }
  }

  @Override
  public void withdraw(Run run, String why) {
    DaemonThreads.perTask("script-withdraw")
        .execute(
            () -> resources.withdraw(resources.workspaceOf(run, run.attemptNumber()), why + "."));
  }

  @Override
  public void release() {
    reserved.close();
    reserved = GpuLease.NONE;
  }

  @Override
  public TrainingSession start(AttemptSpec attempt, TrainingSessionListener listener) {
    if (attempt.spec() instanceof TrainingSpec) {
      return engine.start(attempt, listener);
    }
    engine.help(current -> Optional.empty());
    ScriptSession session =
        new ScriptSession(
            attempt, Objects.requireNonNull(reservedScript), listener, resources, reserved);
    reserved = GpuLease.NONE;
    thread.execute(session);
    return session;
  }

  /** Sends what a stopped or killed worker of this computer has not sent. */
  private void deliverRest(ScriptWorkspace workspace) {
    try {
      if (workspace.isPending() && !workspace.isRunning()) {
        ResultSink sink = resources.sinkFor(workspace);
        if (ScriptHost.deliver(workspace.spool(), sink, ScriptLimits.NO_CONTACT)) {
          sink.release();
        }
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("The files of a script wait in {}: {}", workspace.path(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public ScriptOffer scripts() {
    return resources.offers().get();
  }

  @Override
  public void help(UnaryOperator<Optional<RunToHelp>> choice) {
    engine.help(choice);
  }

  @Override
  public boolean neighbourWorksFor(String workerId) {
    return engine.neighbourWorksFor(workerId);
  }

  @Override
  public Optional<String> helpedRun() {
    return engine.helpedRun();
  }

  @Override
  public String device() {
    return engine.device();
  }

  @Override
  public Computer.@Nullable Work work() {
    return engine.work();
  }
}
