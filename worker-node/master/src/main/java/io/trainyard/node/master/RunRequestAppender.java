package io.trainyard.node.master;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.RunRegistry;

/** Appends users' requests and returns the result. Blocking; safe for use by any thread. */
public record RunRequestAppender(Journal journal) {

  /**
   * Appends a request and returns the run registry that contains it.
   *
   * @throws TrainyardException ILLEGAL_TRANSITION if the run's state does not allow it,
   *     RUN_NOT_FOUND, or OUTCOME_UNKNOWN if Kafka did not acknowledge it in time
   */
  public RunRegistry append(RunEvent event) {
    Journal.AppliedEvent applied =
        journal.appendAndWait(event, e -> RunErrors.outcomeUnknown(event.runId(), e));
    if (applied.decision() instanceof EventDecision.Rejected rejected) {
      throw refusal(event, rejected);
    }
    if (applied.decision() instanceof EventDecision.UnknownRun) {
      throw RunErrors.notFound(event.runId());
    }
    return applied.registry();
  }

  private static TrainyardException refusal(RunEvent event, EventDecision.Rejected rejected) {
    TrainyardException refusal =
        RunErrors.of(
            ErrorCode.ILLEGAL_TRANSITION,
            "The run is " + rejected.state() + ": " + rejected.why() + ".",
            event.runId());
    boolean ended = rejected.state().isTerminal();
    if (event instanceof Removed) {
      return ended ? refusal : refusal.withReason(ReasonCode.RUN_NOT_ENDED);
    }
    boolean ofModel = event instanceof ModelRemoved || event instanceof ModelLabelled;
    return ended && !ofModel ? refusal.withReason(ReasonCode.RUN_ENDED) : refusal;
  }
}
