package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.localcluster.process.ServiceProcess;
import io.trainyard.localcluster.process.StartLog;
import io.trainyard.localcluster.supervise.ServiceState.Down;
import io.trainyard.localcluster.supervise.ServiceState.Restarting;
import io.trainyard.localcluster.supervise.ServiceState.Silent;
import io.trainyard.localcluster.supervise.ServiceState.Starting;
import io.trainyard.localcluster.supervise.ServiceState.Stopping;
import io.trainyard.localcluster.supervise.ServiceState.Up;
import io.trainyard.localcluster.supervise.ServiceState.Waiting;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One service with its state: starts, checks, restarts and stops its process. Changes only when
 * {@link #tick} is called. Only for the supervisor's thread.
 */
final class SupervisedService {
  private static final Duration INTERVAL_WHILE_STARTING = Duration.ofMillis(100);
  private static final Duration INTERVAL_WHILE_UP = Duration.ofSeconds(5);
  private static final int FAILED_CHECKS_UNTIL_SILENT = 3;

  /** These checks give one to two minutes to a process that computes but does not answer. */
  private static final int FAILED_CHECKS_UNTIL_FROZEN = 12;

  private final LaunchSpec launchSpec;
  private final ServiceProcess.Starter starter;
  private final ReadinessPoller poller;
  private final Clock clock;
  private final ChildProcessListener processListener;
  private StartLog startLog;
  private ServiceState state = new Waiting();
  private RestartBackoff backoff = RestartBackoff.none();
  private int failedChecks;
  private int restarts;
  private boolean everUp;
  private boolean retiring;
  private long lastPid;
  private HangDetector hangDetector = new HangDetector(Instant.EPOCH);
  private boolean hung;
  private boolean frozen;
  private Optional<Duration> cpuAtFailedCheck = Optional.empty();
  private boolean standsStill;

  SupervisedService(
      LaunchSpec launchSpec,
      ServiceProcess.Starter starter,
      ReadinessPoller poller,
      Clock clock,
      ChildProcessListener processListener) {
    this.launchSpec = launchSpec;
    this.starter = starter;
    this.poller = poller;
    this.clock = clock;
    this.processListener = processListener;
    this.startLog = StartLog.fromNowOn(launchSpec.log());
  }

  Service service() {
    return launchSpec.service();
  }

  LaunchSpec launchSpec() {
    return launchSpec;
  }

  StartLog startLog() {
    return startLog;
  }

  ServiceState state() {
    return state;
  }

  int restarts() {
    return restarts;
  }

  boolean wasEverUp() {
    return everUp;
  }

  int consecutiveExits() {
    return backoff.consecutiveExits();
  }

  /** Starts the service if it does not run. Does not wait for the delay of a restart. */
  void start() {
    if (state instanceof Waiting || state instanceof Down || state instanceof Restarting) {
      startNow();
    }
  }

  /** Asks the service to shut down. {@link #tick} kills it if it takes too long. */
  void stop() {
    if (state instanceof Stopping) {
      return;
    }
    if (state instanceof ServiceState.Running running) {
      // The end that closes a connection first keeps its port for a minute.
      poller.reset();
      running.child().terminate();
      state =
          new Stopping(running.child(), clock.instant().plus(launchSpec.shutdownTimeout()), false);
    } else {
      state = new Down();
    }
  }

  /** Stops the service and marks it for removal. */
  void retire() {
    retiring = true;
    stop();
  }

  /** Whether the service is removed and its process has exited. If so, notifies the listener. */
  boolean reportIfRetired() {
    boolean gone = retiring && state instanceof Down;
    if (gone) {
      processListener.removed(service(), lastPid);
    }
    return gone;
  }

  void tick() {
    if (state instanceof Stopping stopping) {
      awaitEnd(stopping);
    } else if (state instanceof ServiceState.Running running && !running.child().isAlive()) {
      handleExit(running);
    } else if (state instanceof Restarting restarting) {
      if (!clock.instant().isBefore(restarting.at())) {
        restarts++;
        startNow();
      }
    } else if (state instanceof ServiceState.Running running) {
      checkReadiness(running);
    }
  }

  /** A node that waits for another one needs no processor time, but does not hang. */
  void excuseIdleTime() {
    hangDetector = new HangDetector(clock.instant());
  }

  /**
   * Kills a frozen node of the embedded mode, which could hold the lock of the database. Counts
   * checks, not time, so that the sleep of the computer kills nothing. {@link #tick} restarts it.
   */
  void killIfFrozen() {
    if (state instanceof Silent silent
        && !frozen
        && (standsStill || failedChecks >= FAILED_CHECKS_UNTIL_FROZEN)) {
      frozen = true;
      silent.child().kill();
    }
  }

  private void startNow() {
    poller.reset();
    failedChecks = 0;
    hung = false;
    frozen = false;
    hangDetector = new HangDetector(clock.instant());
    startLog = StartLog.fromNowOn(launchSpec.log());
    try {
      ServiceProcess process = starter.start(launchSpec);
      state = new Starting(process, clock.instant());
      lastPid = process.pid();
      processListener.started(service(), process.pid());
    } catch (IOException e) {
      scheduleRestart("could not be started: " + e.getMessage(), null, Duration.ZERO);
    }
  }

  private void checkReadiness(ServiceState.Running running) {
    boolean starting = running instanceof Starting;
    switch (poller.poll(starting ? INTERVAL_WHILE_STARTING : INTERVAL_WHILE_UP)) {
      case READY -> markReady(running);
      case NOT_READY -> markNotReady(running);
      case PENDING -> {}
    }
  }

  private void markReady(ServiceState.Running running) {
    failedChecks = 0;
    if (!(running instanceof Up)) {
      everUp = true;
      state = new Up(running.child(), clock.instant());
    }
  }

  private void markNotReady(ServiceState.Running running) {
    failedChecks++;
    if (!(running instanceof Starting)) {
      Optional<Duration> cpu = running.child().cpuTime();
      standsStill = cpu.isPresent() && cpu.equals(cpuAtFailedCheck);
      cpuAtFailedCheck = cpu;
    }
    if (running instanceof Up && failedChecks >= FAILED_CHECKS_UNTIL_SILENT) {
      state = new Silent(running.child(), clock.instant());
    } else if (running instanceof Starting
        && service().kind().isNode()
        && !hung
        && hangDetector.isDue(clock.instant())) {
      killIfHanging(running.child());
    }
  }

  /** {@link #tick} restarts it once it has exited. */
  private void killIfHanging(ServiceProcess process) {
    hung = process.cpuTime().filter(t -> hangDetector.isHanging(t, clock.instant())).isPresent();
    if (hung) {
      process.kill();
    }
  }

  private void handleExit(ServiceState.Running running) {
    ServiceProcess process = running.child();
    Duration served =
        running instanceof Up up ? Duration.between(up.since(), clock.instant()) : Duration.ZERO;
    processListener.ended(service(), process.pid(), process.exitCode());
    scheduleRestart(
        hung
            ? "hung for " + HangDetector.TIMEOUT.toSeconds() + " seconds while it started"
            : frozen ? "did not answer any more" : "ended with exit code " + process.exitCode(),
        hung ? null : process.exitCode(),
        served);
  }

  private void scheduleRestart(String why, @Nullable Integer exitCode, Duration served) {
    backoff = backoff.afterExit(served);
    state = new Restarting(clock.instant().plus(backoff.delay()), why, exitCode);
  }

  private void awaitEnd(Stopping stopping) {
    ServiceProcess process = stopping.child();
    if (!process.isAlive()) {
      processListener.ended(service(), process.pid(), process.exitCode());
      state = new Down();
    } else if (!stopping.killed() && !clock.instant().isBefore(stopping.killAt())) {
      process.kill();
      state = new Stopping(process, stopping.killAt(), true);
    }
  }
}
