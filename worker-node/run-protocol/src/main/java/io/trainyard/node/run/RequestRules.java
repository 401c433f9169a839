package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.node.run.JournalReducer.Transition;
import io.trainyard.node.run.RunPhase.Intent;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** R6 and R7: users' requests. A request that the run's state does not allow is rejected. */
final class RequestRules {
  private RequestRules() {}

  /** Returns empty if the event is not a user's request. */
  static Optional<Transition> apply(RunEventContext context) {
    if (!(context.entry().event() instanceof RunEvent event)) {
      return Optional.empty();
    }
    if (event instanceof Annotated annotated) {
      return Optional.of(
          context.counted(context.run().with(context.run().annotations().with(annotated))));
    }
    if (event instanceof Removed) {
      return Optional.of(remove(context));
    }
    return ModelRules.apply(context).or(() -> applyRequest(context, event));
  }

  private static Optional<Transition> applyRequest(RunEventContext context, RunEvent event) {
    if (context.run().isScript()
        && (event instanceof PauseRequested || event instanceof SteerRequested)) {
      return Optional.of(
          context.rejected("a script can be cancelled, but not paused, stopped or steered"));
    }
    Supplier<Transition> rule;
    switch (event) {
      case CancelRequested request -> rule = () -> cancel(context, request);
      case PauseRequested request -> rule = () -> pause(context, request.why());
      case ResumeRequested request -> rule = () -> resume(context, request.why());
      case SteerRequested request -> rule = () -> steer(context, request);
      case PriorityChanged changed ->
          rule = () -> context.counted(context.run().withPriority(changed.priority()));
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(
        context.run().hasEnded() ? context.rejected("the run has ended") : rule.get());
  }

  /** Without an owner the run ends at once; otherwise its owner has to stop first. */
  private static Transition cancel(RunEventContext context, CancelRequested request) {
    String sentence = request.why();
    StateExplanation why =
        sentence == null ? null : StateExplanation.ofCancelled(sentence, request.codedReason());
    if (context.run().phase() instanceof RunPhase.Owned owned) {
      RunPhase next = owned.with(Intent.CANCEL, why);
      return context.counted(
          withPhase(context, next, StateExplanation.of(ReasonCode.CANCELLING).sentence()));
    }
    return context.cancelled(closeOpenAttempt(context, Attempt.Outcome.CANCELLED), why);
  }

  /** A pause by a search never replaces one by a user, which only a user ends. */
  private static Transition pause(RunEventContext context, @Nullable String sentence) {
    StateExplanation why =
        sentence == null
            ? null
            : new StateExplanation(sentence, CodedReason.of(ReasonCode.PAUSED_WITH_SEARCH));
    RunPhase phase = context.run().phase();
    if (phase instanceof RunPhase.Paused) {
      return why == null && context.run().isPausedBySearch()
          ? context.paused(context.run(), null)
          : context.rejected("it is paused already");
    }
    if (phase instanceof RunPhase.Owned owned) {
      if (owned.intent() == Intent.CANCEL) {
        return context.rejected("it is being cancelled");
      }
      return owned.intent() == Intent.PAUSE && why != null
          ? context.rejected("it is being paused already")
          : context.counted(
              withPhase(
                  context,
                  owned.with(Intent.PAUSE, why),
                  StateExplanation.of(ReasonCode.PAUSING).sentence()));
    }
    return context.paused(closeOpenAttempt(context, Attempt.Outcome.PAUSED), why);
  }

  /** A resume also resets the count of failed attempts. A search resumes only its own pauses. */
  private static Transition resume(RunEventContext context, @Nullable String search) {
    RunPhase phase = context.run().phase();
    if (search != null && !context.run().isPausedBySearch()) {
      return context.rejected("its search has not paused it");
    }
    if (phase instanceof RunPhase.Paused) {
      return context.queued(context.run().withFailedAttempts(0), PlainRunReasons.QUEUED);
    }
    if (phase instanceof RunPhase.Owned owned && owned.intent() == Intent.PAUSE) {
      String why = (owned.started() ? "runs on " : "was claimed by ") + owned.owner().workerId();
      return context.counted(
          withPhase(context, owned.with(Intent.RUN, null), why).withFailedAttempts(0));
    }
    return context.rejected("it is not paused");
  }

  private static Transition steer(RunEventContext context, SteerRequested event) {
    Steering request =
        new Steering(
            event.key(), event.value(), context.entry().offset(), context.appendedAt(), null);
    Run steered = context.run().with(context.run().steering().with(request));
    return event.key() == SteerKey.STOP ? stop(context, steered) : context.counted(steered);
  }

  /** Only a worker can make the model, so a paused run is resumed. */
  private static Transition stop(RunEventContext context, Run steered) {
    if (steered.submission().trial() != null) {
      return context.rejected("it is a trial, and its search decides how long it trains");
    } else if (steered.phase() instanceof RunPhase.Owned owned && owned.intent() == Intent.CANCEL) {
      return context.rejected("it is being cancelled");
    }
    return steered.state() == RunState.PAUSED || steered.state() == RunState.PAUSING
        ? resume(new RunEventContext(context.registry(), steered, context.entry()), null)
        : context.counted(steered);
  }

  private static Run closeOpenAttempt(RunEventContext context, Attempt.Outcome how) {
    return context.run().phase() instanceof RunPhase.Open
            || context.run().phase() instanceof RunPhase.Tracked
        ? context.withClosedAttempt(how, null, null)
        : context.run();
  }

  private static Run withPhase(RunEventContext context, RunPhase next, String why) {
    RunState was = context.run().state();
    return was == next.state()
        ? context.run().replacePhase(next, why)
        : context.run().enterPhase(next, context.appendedAt(), why);
  }

  private static Transition remove(RunEventContext context) {
    if (!context.run().hasEnded()) {
      return context.rejected("only a run that has ended can be removed");
    }
    return ModelRules.refuseIfLabelled(context)
        .orElseGet(() -> Transition.counted(context.registry().without(context.run())));
  }
}
