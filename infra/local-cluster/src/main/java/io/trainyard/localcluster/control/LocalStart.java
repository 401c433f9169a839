package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.RedisBinary;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.mode.StartPlan;
import io.trainyard.localcluster.process.StartLog;
import io.trainyard.localcluster.running.OnDemandWorker;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.system.converter.SearchPath;
import io.trainyard.system.file.LockFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Brings a home into the wanted mode, for commands and the window: uses the supervisor that runs,
 * or launches one, and stops one of the other mode first. Callers that start at once take turns.
 * Blocking; for one use.
 */
public final class LocalStart {
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(1);

  /** This is long, because another caller may have to download Java first. */
  private static final Duration LONGEST_TURN = Duration.ofMinutes(30);

  private static final int EXCERPT_LINES = 12;

  private final SupervisorOptions wanted;
  private final Map<String, String> environment;
  private final Listener listener;
  private final SupervisorClient supervisor;
  private StartLog log;

  /** Called on the caller's thread. */
  public interface Listener {
    /** Called only if a cluster must run and this computer lacks the Java for Cassandra. */
    default void downloadingJava(long bytes, long of) {}

    /** Says what has become of a backup, a restore or a move that was interrupted. */
    default void note(String sentence) {}

    /** Is called when all checks have passed, before the other mode stops. */
    default void stopping(LocalClusterStatus other) {}

    default void launching(StartPlan plan) {}

    /**
     * Is called at each change, and each second, until the start is complete.
     *
     * @throws InterruptedException ends the wait; the start continues
     */
    void status(LocalClusterStatus now) throws InterruptedException;
  }

  /**
   * @param environment the variables of the user
   */
  public LocalStart(SupervisorOptions wanted, Map<String, String> environment, Listener listener) {
    this.wanted = wanted;
    this.environment = environment;
    this.listener = listener;
    this.supervisor = new SupervisorClient(wanted.home());
    this.log = StartLog.fromNowOn(wanted.home().supervisorLog());
  }

  /**
   * Returns once the wanted mode is ready, at once if it already was. The embedded mode is ready
   * with its master.
   *
   * @param defaults for the environment of a supervisor that this call launches
   * @throws LocalClusterException if the start is refused, which has stopped nothing
   * @throws StartFailedException if it failed
   */
  public LocalClusterStatus awaitReady(Map<String, String> defaults)
      throws IOException, InterruptedException {
    Optional<LocalClusterStatus> now = supervisor.status().filter(wanted::accepts);
    if (now.isPresent() && now.get().phase() == LocalClusterPhase.READY) {
      if (wanted.expectsWork() && now.get().isEmbedded()) {
        OnDemandWorker.announceWork(wanted.home());
      }
      return now.get().awaited().isEmpty() ? now.get() : follow();
    }
    inTurn(() -> launchIfNeeded(defaults));
    return follow();
  }

  /** Starts Trainyard, but returns as soon as the supervisor runs. */
  public void launch() throws IOException, InterruptedException {
    inTurn(() -> launchIfNeeded(Map.of()));
  }

  private interface Turn {
    void take() throws IOException, InterruptedException;
  }

  private void inTurn(Turn turn) throws IOException, InterruptedException {
    // A file lock does not separate the threads of one process.
    synchronized (LocalStart.class) {
      LockFile lock = wanted.home().lock(wanted.home().launchLock(), LONGEST_TURN);
      try (lock) {
        turn.take();
      }
    }
  }

  private void launchIfNeeded(Map<String, String> defaults)
      throws IOException, InterruptedException {
    Optional<LocalClusterStatus> running = supervisor.status().filter(now -> now.phase().isAlive());
    if (running.isEmpty()) {
      // A supervisor that has failed or is stopping may still change the folders.
      new LocalClusterShutdown(supervisor).shutDown();
    }
    var _ = new InterruptedWork(wanted.home(), listener::note).settle();
    if (running.filter(wanted::accepts).isEmpty()) {
      try {
        replace(running, defaults);
      } finally {
        // This also happens after a refusal, which every later command would otherwise repeat.
        DowntimeFile.forget(wanted.home());
      }
    }
  }

  private void replace(Optional<LocalClusterStatus> running, Map<String, String> defaults)
      throws IOException, InterruptedException {
    StartPlan plan = wanted.plan();
    plan.check();
    SystemRequirements.prepare(plan.services(), environment, listener::downloadingJava);
    if (running.isPresent()) {
      checkRedis(plan);
      listener.stopping(running.get());
      new RunningScripts(wanted.home()).stopNotice().ifPresent(listener::note);
      DowntimeFile.withoutJob(Restart.like(running.get())).write(wanted.home());
      new LocalClusterShutdown(supervisor).shutDown();
    }
    listener.launching(wanted.plan());
    log = StartLog.fromNowOn(log.path());
    new SupervisorLauncher(wanted).start(defaults);
  }

  private void checkRedis(StartPlan plan) {
    if (plan.services().isCluster()) {
      Path unpacked = wanted.home().folder().resolve("bin");
      var _ = new RedisBinary(SearchPath.of(environment), Installation.find(), unpacked).find();
    }
  }

  private LocalClusterStatus follow() throws IOException, InterruptedException {
    StatusWatch watch = supervisor.watch();
    RestartWait restart = new RestartWait(Clock.systemUTC());
    while (true) {
      Optional<LocalClusterStatus> next = watch.next(STATUS_INTERVAL);
      LocalClusterStatus now = next.isPresent() ? next.get() : successor();
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!wanted.accepts(now)) {
        throw new LocalClusterException(
            "Another command has changed the mode meanwhile; see `trainyard status`.");
      }
      listener.status(now);
      if (now.phase() == LocalClusterPhase.READY) {
        if (now.awaited().isEmpty()) {
          return now;
        }
        now.awaited().ifPresent(restart::check);
      }
      if (now.phase() == LocalClusterPhase.FAILED) {
        new LocalClusterShutdown(supervisor).requestShutdown();
        throw new StartFailedException(String.valueOf(now.failure()), now.excerpt());
      }
    }
  }

  /** Finds the next supervisor after this one has ended, as after a change of the mode. */
  private LocalClusterStatus successor() throws IOException, InterruptedException {
    inTurn(() -> {});
    Optional<LocalClusterStatus> next = supervisor.status();
    if (next.isPresent()) {
      return next.get();
    }
    throw new StartFailedException(
        "The supervisor ended before the local cluster was ready; see " + log.path() + ".",
        log.excerpt(EXCERPT_LINES));
  }
}
