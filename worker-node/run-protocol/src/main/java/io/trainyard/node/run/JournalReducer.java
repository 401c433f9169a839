package io.trainyard.node.run;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.SearchEvent;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.search.Trial;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Computes the next state of all runs from the current state and one event of the journal. Runs
 * change in no other way, and the function is pure, so all nodes that replay the journal reach the
 * same state.
 *
 * <p>An event "counts" if the rules allow it in the current state. Otherwise it is ignored. R1, R2
 * and so on are the rules in docs/contribute/run-protocol.md.
 */
public final class JournalReducer {
  private JournalReducer() {}

  /** The state after an event, and whether the event counted. */
  public record Transition(RunRegistry registry, EventDecision decision) {
    static Transition counted(RunRegistry registry) {
      return new Transition(registry, new EventDecision.Counted());
    }

    static Transition ignored(RunRegistry registry, String why) {
      return new Transition(registry, new EventDecision.Ignored(why));
    }
  }

  public static Transition apply(RunRegistry registry, JournalEntry entry) {
    RunRegistry next = registry.atOffset(entry.offset());
    JournalEvent event = entry.event();
    if (event instanceof WorkerStarted started) {
      return Transition.counted(
          next.withWorker(
              started.workerId(),
              new RunRegistry.WorkerProcess(entry.offset(), started.pid(), started.address())));
    }
    if (event instanceof Submitted submitted) {
      return submit(next, entry, submitted);
    }
    if (event instanceof Imported imported) {
      return ImportRules.apply(next, entry.offset(), imported);
    }
    if (event instanceof SearchEvent ofSearch) {
      return SearchRules.apply(next, entry, ofSearch);
    }
    if (event instanceof ScriptEvent.ScriptResumed resumed && !next.isIdTaken(resumed.runId())) {
      return ScriptRules.resumeUnknown(next, entry, resumed);
    }
    return next.find(((RunEvent) event).runId())
        .map(run -> applyToRun(new RunEventContext(next, run, entry)))
        .orElseGet(() -> new Transition(next, new EventDecision.UnknownRun()));
  }

  private static Transition applyToRun(RunEventContext context) {
    if (context.entry().event() instanceof ScriptEvent event) {
      return ScriptRules.apply(context, event);
    }
    return RequestRules.apply(context).orElseGet(() -> applyInPhase(context));
  }

  private static Transition applyInPhase(RunEventContext context) {
    RunPhase phase = context.run().phase();
    if (phase instanceof RunPhase.Queued queued) {
      return onQueued(context, queued);
    }
    if (phase instanceof RunPhase.Open open) {
      return onOpen(context, open);
    }
    if (phase instanceof RunPhase.Owned owned) {
      return OwnerEventRules.apply(context, owned);
    }
    // R7: a run that has ended does not change any more, unless it is a script (R17).
    return context.ignored(
        phase instanceof RunPhase.Paused ? "the run is paused" : "the run has ended");
  }

  /**
   * R1: only the first Submitted event with a given id counts. The id of a removed run cannot be
   * used again.
   */
  private static Transition submit(RunRegistry registry, JournalEntry entry, Submitted event) {
    if (registry.isIdTaken(event.runId())) {
      return Transition.ignored(registry, "the run id is taken");
    }
    Trial trial = event.trial();
    Optional<String> refusal =
        trial == null ? Optional.empty() : SearchRules.refuseTrial(registry, trial);
    if (refusal.isPresent()) {
      return Transition.ignored(registry, refusal.get());
    }
    Submission submission =
        new Submission(
            event.runId(),
            entry.offset(),
            entry.appendedAt(),
            event.spec(),
            event.requestHash(),
            event.parent(),
            event.startFrom(),
            null,
            trial,
            event.given());
    RunStatus status =
        new RunStatus(new RunPhase.Queued(), entry.appendedAt(), PlainRunReasons.QUEUED);
    int priority = event.priority() == null ? 0 : event.priority();
    Run run = Run.submitted(submission, priority, status);
    if (event.spec() instanceof ScriptRunSpec spec && spec.script().job() == null) {
      return Transition.counted(
          registry.with(ScriptRules.tracked(run, spec.script(), entry.appendedAt())));
    }
    return Transition.counted(
        trial == null ? registry.with(run) : SearchRules.addTrial(registry, run, trial));
  }

  /**
   * R2: an attempt must have the next number. So if two masters open an attempt at the same time,
   * only the first event counts.
   */
  private static Transition onQueued(RunEventContext context, RunPhase.Queued queued) {
    Run run = context.run();
    if (!(context.entry().event() instanceof AttemptOpened opened)
        || opened.attempt() != run.attemptNumber() + 1) {
      return context.ignored("the run is queued");
    }
    List<RankPlace> places = Objects.requireNonNullElse(opened.places(), List.of());
    Attempt attempt = Attempt.open(opened.attempt(), opened.worker(), context.appendedAt(), places);
    RunPhase open = queued.open(opened.attempt(), opened.worker(), context.entry().offset());
    Run next = run.with(run.attempts().plus(attempt));
    return context.entered(
        run.isScript() ? next : next.withDataset(opened.datasetId()),
        open,
        StateExplanation.of(ReasonCode.OFFERED, opened.worker()).sentence());
  }

  /** R3: if several workers claim an open attempt, the first claim in the journal wins. */
  private static Transition onOpen(RunEventContext context, RunPhase.Open open) {
    JournalEvent event = context.entry().event();
    if (event instanceof Claimed claimed && claimed.attempt() == open.attempt()) {
      return context.counted(
          context
              .run()
              .withLastAttempt(context.lastAttempt().claimed(claimed.owner()))
              .replacePhase(
                  open.claim(claimed.owner(), context.entry().offset()),
                  "was claimed by " + claimed.owner().workerId()));
    }
    if (event instanceof Declined declined && declined.attempt() == open.attempt()) {
      return requeue(context, Attempt.Outcome.DECLINED, declined.why());
    }
    if (event instanceof ClaimExpired expired && expired.attempt() == open.attempt()) {
      return requeue(context, Attempt.Outcome.EXPIRED, "no worker took it in time");
    }
    return context.ignored("the attempt is open");
  }

  private static Transition requeue(RunEventContext context, Attempt.Outcome how, String why) {
    return context.queued(
        context.withClosedAttempt(how, why, null), PlainRunReasons.QUEUED + " (" + why + ")");
  }
}
