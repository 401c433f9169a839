package io.trainyard.node.master;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.assignment.HelpingWorkers;
import io.trainyard.node.master.assignment.RetryBackoff;
import io.trainyard.node.master.assignment.RunScheduler;
import io.trainyard.node.master.assignment.SearchScheduler;
import io.trainyard.node.master.assignment.WaitReasons;
import io.trainyard.node.master.lostworkers.ClaimTimeouts;
import io.trainyard.node.master.lostworkers.HeartbeatMonitor;
import io.trainyard.node.master.lostworkers.LostAttemptDetector;
import io.trainyard.node.master.lostworkers.ProbeScheduler;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.RunRegistry;
import java.time.Instant;

/**
 * The logic of a master, without threads, clock or I/O: it receives records and uses {@link
 * MasterDependencies}. For one thread, except {@link #onWorkerExit}. Several masters may work on
 * the same journal. Call {@link #tick} regularly and after each record.
 */
public final class MasterCore {
  private final MasterDependencies dependencies;
  private final WorkerRegistry workers;
  private final HeartbeatMonitor heartbeats;
  private final LostAttemptDetector lostAttempts;
  private final RetryBackoff retryBackoff;
  private final WaitReasons waitReasons;
  private final DecisionAppender decisions;
  private final ClaimTimeouts claimTimeouts;
  private final RunScheduler dispatcher;
  private final SearchScheduler searches;
  private final ProbeScheduler kafkaProbeScheduler;

  /**
   * Starts the logic. This node must have applied the whole journal, so that the claims it contains
   * are older than this master.
   *
   * @param masterId unique to this process; other masters and earlier processes must not have used
   *     it
   */
  public MasterCore(String masterId, MasterDependencies dependencies) {
    this.dependencies = dependencies;
    this.workers = new WorkerRegistry(dependencies.timer());
    this.heartbeats = new HeartbeatMonitor(masterId, dependencies.timer());
    this.lostAttempts =
        new LostAttemptDetector(heartbeats, workers, dependencies.journal().registry());
    this.retryBackoff = new RetryBackoff(dependencies.timer(), dependencies.jitter());
    this.waitReasons =
        new WaitReasons(
            dependencies.datasets(),
            dependencies.weights(),
            workers,
            retryBackoff,
            dependencies.workerIsStarting());
    this.decisions = new DecisionAppender(dependencies.journal());
    this.claimTimeouts = new ClaimTimeouts(dependencies.timer());
    this.dispatcher = new RunScheduler(decisions, dependencies.tasks(), workers, waitReasons);
    this.searches =
        new SearchScheduler(
            decisions, dispatcher, waitReasons, new HelpingWorkers(dependencies.timer()));
    this.kafkaProbeScheduler =
        new ProbeScheduler(
            masterId, dependencies.probes(), dependencies.timer(), heartbeats::onProbeSent);
  }

  /**
   * Processes the next record of the heartbeats topic.
   *
   * @param writtenAt by the broker's clock; for display, and for the time limits of searches
   */
  public void onHeartbeat(Heartbeat heartbeat, Instant writtenAt) {
    heartbeats.onHeartbeat(heartbeat);
    lostAttempts.onHeartbeat(heartbeat);
    searches.onHeartbeat(heartbeat, writtenAt);
    if (heartbeat instanceof Heartbeat.OfWorker worker) {
      workers.onHeartbeat(worker, writtenAt);
    }
  }

  public void onJournalEntry(JournalEntry entry, EventDecision decision, RunRegistry registry) {
    dispatcher.onJournalEntry(entry, registry);
    searches.onJournalEntry(entry);
  }

  /** A supervisor reports that a worker process has ended. Safe for use by any thread. */
  public void onWorkerExit(String workerId, long pid) {
    lostAttempts.onWorkerExit(workerId, pid, dependencies.journal().registry());
  }

  /** Checks the registry and the heartbeats once, and appends the events that follow from them. */
  public void tick() {
    Journal journal = dependencies.journal();
    RunRegistry registry = journal.registry();
    kafkaProbeScheduler.tick(registry.offset());
    if (journal.needsUpgrade()) {
      return;
    }
    claimTimeouts.findExpired(registry).forEach(decisions::append);
    lostAttempts
        .findLost(registry)
        .forEach(lost ->
            decisions.append(
                lost, offset -> LostAttemptDetector.logLoss(lost, journal.registry())));
    dispatcher.dispatch(registry);
    searches.tick(registry);
    retryBackoff.forgetStarted(registry);
  }

  /** The known workers. Safe for use by any thread. */
  public WorkerRegistry workers() {
    return workers;
  }

  /** Why runs wait. Safe for use by any thread. */
  public WaitReasons waitReasons() {
    return waitReasons;
  }

  /** How often this master's probes paused for more than 5 s. Safe for use by any thread. */
  public long probeGaps() {
    return heartbeats.gaps();
  }
}
