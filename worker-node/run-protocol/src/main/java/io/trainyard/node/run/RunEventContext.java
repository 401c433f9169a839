package io.trainyard.node.run;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.node.run.JournalReducer.Transition;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event and the run it concerns: the input of the rules, with a method for each decision.
 *
 * @param registry the registry at the event's offset
 */
record RunEventContext(RunRegistry registry, Run run, JournalEntry entry) {

  Instant appendedAt() {
    return entry.appendedAt();
  }

  Transition counted(Run next) {
    return Transition.counted(registry.with(next));
  }

  Transition ignored(String why) {
    return Transition.ignored(registry, why);
  }

  Transition rejected(String why) {
    return new Transition(registry, new EventDecision.Rejected(run.state(), why));
  }

  Transition queued(Run next, String reason) {
    return entered(next, new RunPhase.Queued(), reason);
  }

  /**
   * The event counts, and the run waits until it is resumed.
   *
   * @param why the reason of its search; null if users paused it
   */
  Transition paused(Run next, @Nullable StateExplanation why) {
    String reason =
        why == null ? StateExplanation.of(ReasonCode.PAUSED).sentence() : why.sentence();
    return entered(next, new RunPhase.Paused(why), reason);
  }

  Transition cancelled(Run next, @Nullable StateExplanation why) {
    StateExplanation reason = why == null ? StateExplanation.CANCELLED_BY_USER : why;
    return ended(next, new RunPhase.Cancelled(reason), reason.sentence());
  }

  Transition ended(Run next, RunPhase.Ended phase, String reason) {
    KeptCheckpoints kept =
        phase instanceof RunPhase.Succeeded succeeded
            ? next.checkpoints().afterSuccess(succeeded.result())
            : next.checkpoints().afterOtherEnd();
    return entered(next.with(kept), phase, reason);
  }

  Transition entered(Run next, RunPhase phase, String reason) {
    return counted(next.enterPhase(phase, appendedAt(), reason));
  }

  Attempt lastAttempt() {
    return run.attempts().getLast();
  }

  Run withClosedAttempt(Attempt.Outcome how, @Nullable String why, @Nullable Long lastIteration) {
    return run.withLastAttempt(lastAttempt().closed(how, why, appendedAt(), lastIteration));
  }
}
