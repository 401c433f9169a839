package io.trainyard.node.run;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.OwnerEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.node.run.JournalReducer.Transition;

/** R4 and R5: which events of an owned attempt count. */
final class OwnerEventRules {
  private OwnerEventRules() {}

  static Transition apply(RunEventContext context, RunPhase.Owned owned) {
    if (!(context.entry().event() instanceof OwnerEvent event)
        || !owned.isOwnedBy(event.attempt(), event.owner())) {
      return context.ignored("the sender does not own the attempt");
    }
    return RetryRules.apply(context, owned, event)
        .orElseGet(() -> applyProgress(context, owned, event));
  }

  private static Transition applyProgress(
      RunEventContext context, RunPhase.Owned owned, OwnerEvent event) {
    if (event instanceof Started started) {
      return owned.started()
          ? context.ignored("it has started already")
          : start(context, owned, started);
    }
    return owned.started()
        ? applyAfterStart(context, event)
        : context.ignored("it has not started");
  }

  private static Transition start(RunEventContext context, RunPhase.Owned owned, Started event) {
    Run run = context.run();
    RunPhase.Owned next = owned.start();
    Run started =
        run.withLastAttempt(context.lastAttempt().started(event, context.appendedAt()))
            .with(run.checkpoints().resumedFrom(event.resumedFrom()));
    return switch (next.intent()) {
      case RUN ->
          context.entered(
              started,
              next,
              StateExplanation.of(ReasonCode.RUNNING, owned.owner().workerId()).sentence());
      case CANCEL -> context.entered(started, next, run.reason());
      case PAUSE -> context.counted(started.replacePhase(next, run.reason()));
    };
  }

  /** R4: these events count only after Started. */
  private static Transition applyAfterStart(RunEventContext context, OwnerEvent event) {
    if (event instanceof CheckpointSaved saved) {
      return save(context, saved.checkpoint());
    }
    if (event instanceof TrialReported reported) {
      return SearchRules.report(context, reported);
    }
    if (event instanceof SteerApplied applied) {
      return context
          .run()
          .steering()
          .markApplied(applied.request(), applied.iteration())
          .map(list -> context.counted(context.run().with(list)))
          .orElseGet(() -> context.ignored("no such request is open"));
    }
    if (event instanceof Succeeded succeeded) {
      long last = succeeded.result().lastIteration();
      Run closed = context.withClosedAttempt(Attempt.Outcome.SUCCEEDED, null, last);
      return context.ended(
          closed, new RunPhase.Succeeded(succeeded.result()), PlainRunReasons.SUCCEEDED);
    }
    if (event instanceof Failed failed) {
      String why = failed.error().message();
      Run closed = context.withClosedAttempt(Attempt.Outcome.FAILED, why, failed.lastIteration());
      return context.ended(closed, new RunPhase.Failed(failed.error()), why);
    }
    return context.ignored("the attempt is owned");
  }

  private static Transition save(RunEventContext context, Checkpoint checkpoint) {
    Run run = context.run();
    if (!run.checkpoints().advancesAttempt(checkpoint)) {
      return context.ignored("it is not beyond the last one");
    }
    int failed = run.checkpoints().advancesRun(checkpoint) ? 0 : run.failedAttempts();
    return context.counted(run.with(run.checkpoints().with(checkpoint)).withFailedAttempts(failed));
  }
}
