package io.trainyard.node.master.assignment;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.DecisionAppender;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.search.SearchPlan;
import io.trainyard.node.search.SearchPlan.Capacity;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Starts, pauses and stops the trials of searches. For one thread; never blocks. */
public final class SearchScheduler {
  private final DecisionAppender decisions;
  private final RunScheduler dispatcher;
  private final WaitReasons waitReasons;
  private final HelpingWorkers helpingWorkers;

  /** The newest time of the broker, with which the journal measures the time of a search. */
  private Instant now = Instant.EPOCH;

  public SearchScheduler(
      DecisionAppender decisions,
      RunScheduler dispatcher,
      WaitReasons waitReasons,
      HelpingWorkers helpingWorkers) {
    this.decisions = decisions;
    this.dispatcher = dispatcher;
    this.waitReasons = waitReasons;
    this.helpingWorkers = helpingWorkers;
  }

  public void onHeartbeat(Heartbeat heartbeat, Instant writtenAt) {
    advanceTo(writtenAt);
    if (heartbeat instanceof Heartbeat.OfWorker worker) {
      helpingWorkers.onHeartbeat(worker);
    }
  }

  public void onJournalEntry(JournalEntry entry) {
    advanceTo(entry.appendedAt());
  }

  private void advanceTo(Instant time) {
    now = time.isAfter(now) ? time : now;
  }

  public void tick(RunRegistry registry) {
    helpingWorkers.forgetEnded(registry);
    if (!registry.searches().activeIds().isEmpty()) {
      new SearchPlan(registry, capacity(registry))
          .events(now, decisions::isPending)
          .forEach(decisions::append);
    }
  }

  private Capacity capacity(RunRegistry registry) {
    ScriptPlaces scripts = new ScriptPlaces(registry, waitReasons.workers().up());
    List<Run> ready =
        registry.queuedIds().stream()
            .flatMap(runId -> registry.find(runId).stream())
            .filter(run -> waitReasons.readyDataset(run).isPresent())
            .filter(scripts::waitsOnlyForTrials)
            // A script with ranks counts once for each of its workers.
            .flatMap(run -> Collections.nCopies(run.neededWorkers(), run).stream())
            .toList();
    return new Capacity(
        () -> countFreeSlots(registry) - ready.size(),
        () -> dispatcher.countUnassignedSlots(registry),
        ready.stream().filter(run -> run.submission().trial() == null).toList());
  }

  private int countFreeSlots(RunRegistry registry) {
    return dispatcher.freeSlots(registry).entrySet().stream()
        .filter(worker -> worker.getValue() > 0)
        .filter(worker -> !helpingWorkers.mayHelp(worker.getKey(), registry))
        .mapToInt(Map.Entry::getValue)
        .sum();
  }
}
