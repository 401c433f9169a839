package io.trainyard.tools.soak;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.process.ProcessIdentity;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Injects the planned faults and measures the recovery from each of them. For one thread. */
final class FaultInjector {

  private final FaultPlan plan;
  private final ProcessSignals signals;
  private final RecoveryTimer recoveryTimer;
  private final ScheduledExecutorService schedule;
  private final TerminalOutput terminal;
  private final long startedAt = System.nanoTime();
  private final List<InjectedFault> injected = new ArrayList<>();

  /** An injected fault, whose recovery may not be complete. */
  private record InjectedFault(
      double at,
      PlannedFault fault,
      CompletableFuture<Double> up,
      Optional<AffectedRun> run,
      CompletableFuture<Double> runs) {
    FaultRecord record() {
      return new FaultRecord(
          at,
          fault.kind(),
          fault.service(),
          fault.frozen().toSeconds(),
          now(up),
          run.map(AffectedRun::runId).orElse(null),
          now(runs));
    }

    private static @Nullable Double now(CompletableFuture<Double> future) {
      return future.isDone() && !future.isCompletedExceptionally() ? future.join() : null;
    }
  }

  FaultInjector(
      long seed,
      RecoveryTimer recoveryTimer,
      ScheduledExecutorService schedule,
      TerminalOutput terminal) {
    this.plan = new FaultPlan(seed, SoakCluster.TOPOLOGY);
    this.signals = recoveryTimer.cluster().signals();
    this.recoveryTimer = recoveryTimer;
    this.schedule = schedule;
    this.terminal = terminal;
  }

  /** Injects the next fault; skips it if the service does not run. */
  void injectNext() {
    PlannedFault fault = plan.next();
    Optional<ServiceStatus> service = recoveryTimer.cluster().service(fault.service());
    Optional<ProcessIdentity> process =
        service.flatMap(s -> Optional.ofNullable(s.pid())).flatMap(ProcessIdentity::of);
    if (process.isEmpty()) {
      terminal.notice(fault + " was skipped, because the service does not run");
      return;
    }
    double at = (System.nanoTime() - startedAt) / 1e9;
    terminal.notice(fault + " at " + Math.round(at) + " s");
    Optional<AffectedRun> run =
        service.get().kind() == ServiceKind.WORKER
            ? AffectedRun.of(fault.service(), recoveryTimer.master().runs())
            : Optional.empty();
    CompletableFuture<Double> up = inject(fault, process.get());
    CompletableFuture<Double> runs =
        run.map(recoveryTimer::untilContinued).orElseGet(CompletableFuture::new);
    synchronized (this) {
      injected.add(new InjectedFault(at, fault, up, run, runs));
    }
  }

  private CompletableFuture<Double> inject(PlannedFault fault, ProcessIdentity process) {
    switch (fault.kind()) {
      case KILL -> signals.kill(process);
      case TERMINATE -> signals.terminate(process);
      case FREEZE -> {
        return freeze(fault, process);
      }
    }
    return recoveryTimer.untilUp(fault.service(), Optional.of(process.pid()));
  }

  private CompletableFuture<Double> freeze(PlannedFault fault, ProcessIdentity process) {
    signals.freeze(process);
    CompletableFuture<Void> awake = new CompletableFuture<>();
    var _ =
        schedule.schedule(
            () -> {
              signals.thaw(process);
              awake.complete(null);
            },
            fault.frozen().toSeconds(),
            TimeUnit.SECONDS);
    return awake.thenCompose(woken -> recoveryTimer.untilUp(fault.service(), Optional.empty()));
  }

  synchronized List<FaultRecord> records() {
    return injected.stream().map(InjectedFault::record).toList();
  }
}
