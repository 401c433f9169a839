package io.trainyard.node.worker;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.run.RunError;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import org.jspecify.annotations.Nullable;

/** Creates the event with which an attempt ends. Immutable. */
record TerminalEvents(AttemptOwnership ownership) {

  /**
   * @param stop why a stop was requested, if it was
   * @param started whether Started was applied; without it the run can neither succeed nor fail
   */
  JournalEvent of(SessionOutcome outcome, @Nullable StopReason stop, boolean started) {
    if (outcome instanceof SessionOutcome.Finished finished) {
      return new Succeeded(
          ownership.runId(), ownership.attempt(), ownership.owner(), finished.result());
    }
    if (outcome instanceof SessionOutcome.PermanentFailure failure) {
      return started
          ? new Failed(
              ownership.runId(),
              ownership.attempt(),
              ownership.owner(),
              failure.error(),
              failure.lastIteration())
          : attemptFailed(failure.error(), failure.lastIteration());
    }
    if (outcome instanceof SessionOutcome.TemporaryFailure failure) {
      return attemptFailed(failure.error(), failure.lastIteration());
    }
    return stop == null
        ? attemptFailed(
            RunError.of(EndReasons.INTERNAL, "the training stopped without a request"),
            outcome.lastIteration())
        : handedOver(stop.reasonCode(), outcome.lastIteration());
  }

  HandedOver handedOver(String why, long lastIteration) {
    return new HandedOver(
        ownership.runId(), ownership.attempt(), ownership.owner(), why, lastIteration);
  }

  private AttemptFailed attemptFailed(RunError error, long lastIteration) {
    return new AttemptFailed(
        ownership.runId(), ownership.attempt(), ownership.owner(), error, lastIteration);
  }
}
