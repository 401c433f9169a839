package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.OwnerEvent;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunError;
import io.trainyard.node.run.JournalReducer.Transition;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * R5: what follows when an owned attempt ends without a result. A cancel request ends the run, else
 * a pause request pauses it, else the run is queued again until it reaches the retry limit.
 */
final class RetryRules {
  /**
   * Retry limit: a run fails after this many attempts that were lost or failed without a checkpoint
   * beyond all earlier ones. Otherwise it could crash one worker after another.
   */
  static final int MAX_FAILED_ATTEMPTS = 3;

  /** Reasons that are not the run's fault: these attempts do not count towards the limit. */
  private static final Set<String> UNCOUNTED_REASONS =
      Set.of(
          EndReasons.CANCEL,
          EndReasons.CANCEL_TIMEOUT,
          EndReasons.PAUSE,
          EndReasons.PAUSE_TIMEOUT,
          EndReasons.SHUTDOWN,
          EndReasons.OUTAGE,
          EndReasons.CLUSTER_RESTARTED);

  /**
   * How an attempt ended.
   *
   * @param code the reason that decides whether the attempt counts towards the retry limit
   * @param lastIteration as the owner reports it; null if the owner was lost
   */
  private record Interruption(
      Attempt.Outcome outcome, String code, String why, @Nullable Long lastIteration) {}

  private RetryRules() {}

  /** Returns empty if the event does not end an attempt without a result. */
  static Optional<Transition> apply(
      RunEventContext context, RunPhase.Owned owned, OwnerEvent event) {
    return interruption(event)
        .map(ended ->
            switch (owned.intent()) {
              case CANCEL ->
                  context.cancelled(close(context, Attempt.Outcome.CANCELLED, ended), owned.why());
              case PAUSE ->
                  context.paused(close(context, Attempt.Outcome.PAUSED, ended), owned.why());
              case RUN -> retry(context, ended);
            });
  }

  private static Optional<Interruption> interruption(OwnerEvent event) {
    if (event instanceof AttemptFailed failed) {
      RunError error = failed.error();
      return Optional.of(
          new Interruption(
              Attempt.Outcome.FAILED, error.code(), error.message(), failed.lastIteration()));
    }
    if (event instanceof HandedOver handed) {
      return Optional.of(
          new Interruption(
              Attempt.Outcome.HANDED_OVER, handed.why(), handed.why(), handed.lastIteration()));
    }
    return event instanceof AttemptLost lost
        ? Optional.of(
            new Interruption(
                Attempt.Outcome.LOST, lost.why(), EndReasons.displayText(lost.why()), null))
        : Optional.empty();
  }

  private static Transition retry(RunEventContext context, Interruption ended) {
    if (context.run().isScript() && context.lastAttempt().started() != null) {
      // A script may have had effects that must not happen twice.
      RunError error =
          ScriptRules.failure(
              CodedReason.of(ReasonCode.SCRIPT_LOST, context.lastAttempt().worker(), ended.why()));
      return context.ended(
          close(context, ended.outcome(), ended), new RunPhase.Failed(error), error.message());
    }
    int failed =
        context.run().failedAttempts() + (UNCOUNTED_REASONS.contains(ended.code()) ? 0 : 1);
    Run closed = close(context, ended.outcome(), ended).withFailedAttempts(failed);
    if (failed >= MAX_FAILED_ATTEMPTS) {
      RunError error = FailureReason.noProgress(failed, ended.code(), ended.why());
      return context.ended(closed, new RunPhase.Failed(error), error.message());
    }
    int attempt = closed.attemptNumber();
    return context.queued(
        closed, PlainRunReasons.QUEUED + " (attempt " + attempt + ": " + ended.why() + ")");
  }

  /** Without a report of its owner, an attempt counts up to its last checkpoint. */
  private static Run close(RunEventContext context, Attempt.Outcome outcome, Interruption ended) {
    if (context.run().isScript()) {
      return context.withClosedAttempt(outcome, ended.why(), null);
    }
    boolean began = context.lastAttempt().started() != null;
    Long saved = began ? context.run().checkpoints().latestIteration() : null;
    Long last = ended.lastIteration();
    return context.withClosedAttempt(outcome, ended.why(), last == null ? saved : last);
  }
}
