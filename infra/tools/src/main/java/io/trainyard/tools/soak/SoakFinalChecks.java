package io.trainyard.tools.soak;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits after the last fault until the cluster is healthy and all runs have ended, and then checks
 * the invariants. For one thread; use it only once.
 */
final class SoakFinalChecks {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(4);
  private static final Duration FREE_SLOTS_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration AUDIT_TIMEOUT = Duration.ofMinutes(2);
  static final int WAITING_MINUTES = 10;

  private final TrainyardClient master;
  private final RecoveryTimer recoveryTimer;
  private final SoakRequestLog requestLog;
  private final SoakLoad load;
  private final ClusterStreamListener listener;
  private final TerminalOutput terminal;
  private final List<String> violations = new ArrayList<>();
  // The polling thread uses these fields, too.
  private final Map<String, RunView> runs = new ConcurrentSkipListMap<>();
  private final Map<String, MetricHistory> deletedHistories = new ConcurrentSkipListMap<>();
  private volatile ReceivedMetricPoints.@Nullable MissedPoints missedPoints;
  private volatile @Nullable AuditReport audit;

  SoakFinalChecks(
      RecoveryTimer recoveryTimer,
      SoakRequestLog requestLog,
      SoakLoad load,
      ClusterStreamListener listener,
      TerminalOutput terminal) {
    this.master = recoveryTimer.master();
    this.recoveryTimer = recoveryTimer;
    this.requestLog = requestLog;
    this.load = load;
    this.listener = listener;
    this.terminal = terminal;
  }

  /**
   * Waits, checks and records all violations.
   *
   * @param limit time limit for the last runs
   * @param deleted the runs that the soak has deleted, by id
   */
  void run(Duration limit, Map<String, OldRunRemover.CheckedRun> deleted)
      throws InterruptedException {
    deleted.forEach((id, run) -> {
      runs.put(id, run.view());
      deletedHistories.put(id, run.history());
    });
    terminal.notice("No more faults. Waiting until all services are up ...");
    if (!becomesTrue(recoveryTimer::isUp, RECOVERY_TIMEOUT)) {
      violations.add(
          "The cluster was not healthy "
              + RECOVERY_TIMEOUT.toMinutes()
              + " minutes after the last fault.");
    }
    terminal.notice("Waiting for the end of all runs (" + requestLog.accepted().size() + ") ...");
    if (!becomesTrue(() -> load.resumeAll() && allEnded(), limit)) {
      requestLog.accepted().forEach(this::reportUnfinished);
    }
    if (!becomesTrue(this::slotsAreFree, FREE_SLOTS_TIMEOUT)) {
      violations.add("I8: some slots are not free although all runs have ended.");
    }
    checkStream();
    runAudit();
    violations.addAll(requestLog.unexpected());
  }

  /** Reads the unfinished runs again. False if one is unfinished or unknown. */
  private boolean allEnded() {
    for (String id : requestLog.accepted()) {
      RunView known = runs.get(id);
      if (known == null || !known.state().isTerminal()) {
        read(id);
      }
    }
    return requestLog.accepted().stream()
        .map(runs::get)
        .allMatch(run -> run != null && run.state().isTerminal());
  }

  private void read(String id) {
    try {
      runs.put(id, master.runs().find(id));
    } catch (TrainyardException e) {
      if (e.code() == ErrorCode.RUN_NOT_FOUND) {
        runs.remove(id);
      }
    }
  }

  private void reportUnfinished(String id) {
    RunView run = runs.get(id);
    if (run == null) {
      violations.add("I2: run " + id + " was accepted but does not exist.");
    } else if (!run.state().isTerminal()) {
      violations.add("I7: run " + id + " is still " + run.state() + ": " + run.reason());
    }
  }

  private boolean slotsAreFree() {
    try {
      List<WorkerView> workers = master.cluster().workers().workers();
      return workers.stream().filter(WorkerView::isUp).count() == SoakCluster.TOPOLOGY.workers()
          && workers.stream().allMatch(worker -> worker.freeSlots() == worker.slots());
    } catch (TrainyardException e) {
      return false;
    }
  }

  private void checkStream() throws InterruptedException {
    if (!becomesTrue(this::allReceived, STREAM_TIMEOUT)) {
      ReceivedMetricPoints.MissedPoints last = missedPoints;
      violations.add(
          last == null
              ? "I6: the history could not be read and compared with the live stream."
              : "I6: the live stream lacked %d metrics; it announced no gap for %d of them."
                  .formatted(last.points(), last.unexplained()));
    }
    if (listener.counts().doubled() > 0) {
      violations.add(
          "I6: events that arrived twice without a reset: " + listener.counts().doubled());
    }
  }

  private boolean allReceived() {
    try {
      ReceivedMetricPoints.MissedPoints now =
          listener.missedPoints(runs.keySet().stream().map(this::history).toList());
      missedPoints = now;
      return now.unexplained() == 0;
    } catch (TrainyardException e) {
      missedPoints = null;
      return false;
    }
  }

  private MetricHistory history(String id) {
    MetricHistory kept = deletedHistories.get(id);
    return kept == null ? master.runs().metrics(id) : kept;
  }

  private void runAudit() throws InterruptedException {
    terminal.notice("Running the audit ...");
    boolean done = becomesTrue(this::isAudited, AUDIT_TIMEOUT);
    AuditReport report = audit;
    if (!done || report == null) {
      violations.add("The audit could not run.");
      return;
    }
    violations.addAll(violationsOf(report));
  }

  static List<String> violationsOf(AuditReport report) {
    return report.violations().stream()
        .map(v -> "Audit, " + v.invariant() + " " + v.runId() + ": " + v.what())
        .toList();
  }

  private boolean isAudited() {
    try {
      audit = master.cluster().audit(WAITING_MINUTES);
      return true;
    } catch (TrainyardException e) {
      terminal.notice("The audit could not run yet: " + e.problem().detail());
      return false;
    }
  }

  private boolean becomesTrue(BooleanSupplier condition, Duration limit)
      throws InterruptedException {
    return recoveryTimer.poller().becomesTrue(condition, POLL_INTERVAL, limit);
  }

  List<String> violations() {
    return List.copyOf(violations);
  }

  RunOutcomeCounts tally() {
    return RunOutcomeCounts.of(List.copyOf(runs.values()));
  }

  /** Returns null if the history could not be read. */
  ReceivedMetricPoints.@Nullable MissedPoints missedPoints() {
    return missedPoints;
  }

  @Nullable AuditReport auditReport() {
    return audit;
  }
}
