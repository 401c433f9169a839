package io.trainyard.node.live;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.ScriptRules;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state of the runs according to the journal. Thread-safe. */
public record JournalRunStates(Journal journal) {

  /**
   * What a stream needs to know about a run.
   *
   * @param metrics where the metrics of its first attempt start; null before that
   * @param logs where its log lines start
   */
  record RunSummary(
      RunStateChange current, @Nullable StreamPosition metrics, @Nullable StreamPosition logs) {}

  Optional<RunSummary> find(String runId) {
    return journal
        .registry()
        .find(runId)
        .filter(run -> !ScriptRules.isKnownInPart(run))
        .map(JournalRunStates::summary);
  }

  /** Returns which metrics and log lines of the run count; all of them if the run is unknown. */
  public Counting counting(String runId) {
    return journal.registry().find(runId).map(Run::counting).orElse(Counting.EVERYTHING);
  }

  /**
   * Reports each state change in the journal's order, after {@link #find} returns the new state. If
   * called before the journal is replayed, it misses only changes that are older than {@link
   * #firstReported}. The listeners must not block.
   *
   * @param onOldChange called for each change before that, with the id and whether the run has
   *     ended
   */
  void listen(Consumer<RunStateChange> onChange, BiConsumer<String, Boolean> onOldChange) {
    journal.listen((entry, decision, registry) -> {
      if (decision.counted()
          && entry.event() instanceof JournalEvent.RunEvent event
          && !changesNoState(event)) {
        registry.find(event.runId()).ifPresent(run -> report(run, entry, onChange, onOldChange));
      }
    });
  }

  /** A starting node replays many more changes than it keeps for its streams. */
  private void report(
      Run run,
      JournalEntry entry,
      Consumer<RunStateChange> onChange,
      BiConsumer<String, Boolean> onOldChange) {
    if (entry.offset() >= firstReported()) {
      onChange.accept(change(run, entry));
    } else {
      onOldChange.accept(run.id(), run.hasEnded());
    }
  }

  /** Returns the journal offset from which on all state changes are reported. */
  long firstReported() {
    return Math.max(0, journal.replayEnd() - RecentStateChanges.MAX_EVENTS);
  }

  private static boolean changesNoState(JournalEvent.RunEvent event) {
    return event instanceof JournalEvent.ModelRemoved
        || event instanceof JournalEvent.ModelLabelled
        || event instanceof JournalEvent.ModelUnlabelled
        || event instanceof JournalEvent.Annotated
        || event instanceof JournalEvent.TrialReported
        || event instanceof ScriptEvent.ScriptStarted
        || event instanceof ScriptEvent.ScriptFilesRemoved
        || event instanceof ScriptEvent.ScriptUpdated;
  }

  private static RunStateChange change(Run run, JournalEntry entry) {
    return new RunStateChange(entry.offset(), entry.appendedAt(), body(run), run.result());
  }

  private static RunSummary summary(Run run) {
    Optional<Started> first =
        run.attempts().stream().map(Attempt::started).filter(Objects::nonNull).findFirst();
    return new RunSummary(
        new RunStateChange(run.submittedOffset(), run.since(), body(run), run.result()),
        first.map(Started::metrics).orElse(null),
        first.map(Started::logs).orElse(null));
  }

  private static RunStateChange.Body body(Run run) {
    return new RunStateChange.Body(
        run.id(),
        run.state(),
        run.reason(),
        run.attemptNumber(),
        run.worker(),
        run.state() == RunState.RUNNING
            ? run.lastAttempt().map(Attempt::resumedFrom).orElse(null)
            : null,
        run.since(),
        run.error());
  }
}
