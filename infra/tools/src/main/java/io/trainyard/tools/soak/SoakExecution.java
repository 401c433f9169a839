package io.trainyard.tools.soak;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.cli.await.Poller;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.stream.EventStream;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Runs load and faults on a cluster for a time and then checks the invariants. For one thread. */
final class SoakExecution implements AutoCloseable {
  private static final int THREADS = 5;
  private static final Duration SUBMIT_INTERVAL = Duration.ofSeconds(2);
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(7);
  private static final Duration FIRST_FAULT_DELAY = Duration.ofSeconds(30);
  private static final Duration VISIT_INTERVAL = Duration.ofSeconds(3);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);
  private static final Duration REMOVAL_INTERVAL = Duration.ofSeconds(15);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration WORK_END_TIMEOUT = Duration.ofSeconds(90);

  private final Plan plan;
  private final SoakCluster cluster;
  private final TerminalOutput terminal;
  private final ScheduledExecutorService schedule;
  private final Poller poller;
  private final TrainyardClient client;
  private final SoakRequestLog requestLog = new SoakRequestLog();
  private final ClusterStreamListener listener = new ClusterStreamListener(Clock.systemUTC());
  private final ResourceHistory resourceHistory;

  /**
   * The parameters of a soak.
   *
   * @param minutes duration of load and faults
   * @param faultInterval time between two faults
   * @param ending time limit for the last runs afterwards
   */
  record Plan(int minutes, long seed, Duration faultInterval, Duration ending) {
    /** How long an ended run stays at least: 5 minutes, and less in a short soak. */
    Duration minRunAge() {
      return Duration.ofSeconds(Math.min(300, 15L * minutes));
    }
  }

  SoakExecution(Plan plan, SoakCluster cluster, TerminalOutput terminal) {
    this.plan = plan;
    this.cluster = cluster;
    this.terminal = terminal;
    AtomicInteger number = new AtomicInteger();
    this.schedule =
        Executors.newScheduledThreadPool(
            THREADS, task -> DaemonThreads.unstarted("soak-" + number.incrementAndGet(), task));
    this.poller = new Poller(schedule);
    this.client = cluster.client();
    this.resourceHistory = new ResourceHistory(cluster, requestLog);
  }

  SoakReport run() throws InterruptedException {
    String dataset = dataset();
    TrainyardClient master = cluster.master();
    RecoveryTimer recoveryTimer = new RecoveryTimer(cluster, master, poller);
    FaultInjector faults = new FaultInjector(plan.seed(), recoveryTimer, schedule, terminal);
    SoakLoad load = new SoakLoad(client, dataset, requestLog, schedule, plan.seed());
    OldRunRemover remover =
        new OldRunRemover(
            new OldRunRemover.MasterRequests(master, recoveryTimer),
            requestLog,
            plan.minRunAge(),
            System::nanoTime);
    EventStream stream = client.stream(null, listener);
    try {
      if (!FutureWait.completesWithin(listener.connected(), CONNECT_TIMEOUT)) {
        throw new TrainyardException(ErrorCode.NOT_READY, "The live stream cannot be opened.");
      }
      runLoadAndFaults(load, faults, remover);
      SoakFinalChecks checks =
          new SoakFinalChecks(recoveryTimer, requestLog, load, listener, terminal);
      checks.run(plan.ending(), remover.stop());
      return report(dataset, faults, checks);
    } finally {
      stream.close();
    }
  }

  private String dataset() {
    terminal.notice("Storing MNIST ...");
    try {
      return client.datasets().storeMnist().name();
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.MNIST_UNAVAILABLE) {
        throw e;
      }
      terminal.notice("MNIST is not available; the soak uses SYNTHETIC digits instead.");
      return client.datasets().storeSyntheticDigits().name();
    }
  }

  /** Runs load, requests and faults for the planned time, and then thaws all processes. */
  private void runLoadAndFaults(SoakLoad load, FaultInjector faults, OldRunRemover remover)
      throws InterruptedException {
    List<ScheduledFuture<?>> work =
        List.of(
            repeat(Duration.ZERO, SUBMIT_INTERVAL, load::submitIfRoom),
            repeat(REQUEST_INTERVAL, REQUEST_INTERVAL, load::sendRequest),
            repeat(VISIT_INTERVAL, VISIT_INTERVAL, load::visit),
            repeat(SAMPLE_INTERVAL, SAMPLE_INTERVAL, resourceHistory::record),
            repeat(REMOVAL_INTERVAL, REMOVAL_INTERVAL, remover::removeDue),
            repeat(FIRST_FAULT_DELAY, plan.faultInterval(), faults::injectNext));
    CompletableFuture<Void> over = new CompletableFuture<>();
    var _ = schedule.schedule(() -> over.complete(null), plan.minutes(), TimeUnit.MINUTES);
    FutureWait.await(over);
    work.forEach(task -> task.cancel(false));
    cluster.signals().thawAll();
    awaitEndOfWork(work);
    resourceHistory.record();
  }

  /** Waits for the last tasks; a submission takes at most half a minute. */
  private void awaitEndOfWork(List<ScheduledFuture<?>> work) throws InterruptedException {
    BooleanSupplier quiet = () -> work.stream().allMatch(ScheduledFuture::isDone);
    if (!poller.becomesTrue(quiet, Duration.ofMillis(500), WORK_END_TIMEOUT)) {
      throw new IllegalStateException("the tasks of the soak do not end");
    }
  }

  /** Repeats the task; a failure of the soak itself is reported at the end and stops nothing. */
  private ScheduledFuture<?> repeat(Duration first, Duration pause, Runnable task) {
    return schedule.scheduleWithFixedDelay(
        () -> {
          try {
            task.run();
          } catch (RuntimeException e) {
            requestLog.addUnexpected("Internal error of the soak: " + e);
          }
        },
        first.toMillis(),
        pause.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private SoakReport report(String dataset, FaultInjector faults, SoakFinalChecks checks) {
    List<String> violations = checks.violations();
    if (!violations.isEmpty()) {
      cluster.keep();
    }
    return new SoakReport(
        violations.isEmpty() ? SoakReport.OK : SoakReport.VIOLATIONS,
        plan.seed(),
        plan.minutes(),
        dataset,
        faults.records(),
        requestLog.accepted().size(),
        requestLog.refused(),
        requestLog.requests(),
        checks.tally(),
        listener.counts(),
        checks.missedPoints(),
        checks.auditReport(),
        resourceHistory.processes(),
        resourceHistory.disk(),
        resourceHistory.diskParts(),
        resourceHistory.topics(),
        violations,
        cluster.isKept() ? cluster.folder().toString() : null);
  }

  @Override
  public void close() {
    schedule.shutdownNow();
  }
}
