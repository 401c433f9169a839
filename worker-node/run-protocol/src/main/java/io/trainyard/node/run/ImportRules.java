package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.script.Secrets;
import io.trainyard.node.run.JournalReducer.Transition;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/** R9: an imported run appears as it ended in its own cluster. Its id must be new here. */
final class ImportRules {
  private ImportRules() {}

  static Transition apply(RunRegistry registry, long offset, Imported event) {
    if (registry.isIdTaken(event.runId())) {
      return Transition.ignored(registry, "the run id is taken");
    }
    Optional<RunPhase.Ended> end = endPhase(event.run().view());
    Optional<PVector<Attempt>> attempts = attempts(event.run().view().attempts());
    if (end.isEmpty() || attempts.isEmpty()) {
      return Transition.ignored(registry, "its final state is not known here");
    }
    Run run = run(event, offset, end.get(), attempts.get());
    RunRegistry next = registry.with(run);
    return Transition.counted(
        run.hasModel() ? next.with(addFreeLabels(next, run, event.run().labels())) : next);
  }

  private static Optional<RunPhase.Ended> endPhase(RunView view) {
    return switch (view.state()) {
      // Exports leave the held-out answers out.
      case SUCCEEDED ->
          view.script() != null
              ? Optional.of(new RunPhase.Completed())
              : Optional.ofNullable(view.result())
                  .map(result -> new RunPhase.Succeeded(result.withAnswers(null)));
      case FAILED -> Optional.ofNullable(view.error()).map(RunPhase.Failed::new);
      case CANCELLED ->
          Optional.of(
              new RunPhase.Cancelled(
                  StateExplanation.ofCancelled(view.reason(), view.codedReason())));
      default -> Optional.empty();
    };
  }

  private static Run run(
      Imported event, long offset, RunPhase.Ended end, PVector<Attempt> attempts) {
    RunView view = event.run().view();
    String blob = event.run().blobId();
    Submission submission =
        new Submission(
            event.runId(),
            offset,
            view.submittedAt(),
            spec(view),
            event.run().requestHash(),
            event.parent(),
            null,
            event.run().origin(),
            null,
            null);
    return new Run(
        submission,
        new RunStatus(end, view.since(), view.reason()),
        new RunAnnotations(
            view.name(),
            view.tags(),
            view.notes(),
            view.archived(),
            event.run().threshold(),
            null,
            view.project()),
        view.priority(),
        view.datasetId(),
        attempts,
        view.losses(),
        checkpoints(view.checkpoint(), blob),
        new SteeringList(TreePVector.from(view.steering())),
        end instanceof RunPhase.Succeeded succeeded && !succeeded.result().modelId().equals(blob),
        scriptOf(view));
  }

  /** Without its job, nobody can run it here, and it names no folder of this cluster. */
  private static @Nullable ScriptView scriptOf(RunView view) {
    ScriptView script = view.script();
    if (script == null) {
      return null;
    }
    ScriptSpec spec = script.spec();
    return new ScriptView(
        spec.withJob(null).masked(),
        Secrets.masked(script.config()),
        script.summary(),
        script.files(),
        script.exitCode(),
        script.unsent(),
        null);
  }

  private static RunSpec spec(RunView view) {
    ScriptView script = scriptOf(view);
    if (script != null) {
      return new ScriptRunSpec(script.spec(), view.name(), view.tags(), view.submittedBy());
    }
    Hyperparameters settings = view.training().hyperparameters();
    return TrainingSpec.of(
            view.training().model(), view.training().dataset(), settings, view.name(), view.tags())
        .withChoice(view.choice())
        .by(view.submittedBy())
        .withPredict(view.training().predict());
  }

  /** Returns the checkpoint to continue from, if the bundle contained it. */
  private static KeptCheckpoints checkpoints(@Nullable Checkpoint last, @Nullable String blob) {
    return last == null || !last.blobId().equals(blob)
        ? KeptCheckpoints.NONE
        : KeptCheckpoints.NONE.with(last);
  }

  private static Optional<PVector<Attempt>> attempts(List<AttemptView> views) {
    PVector<Attempt> attempts = TreePVector.empty();
    for (AttemptView attempt : views) {
      Optional<Attempt.Outcome> outcome =
          Arrays.stream(Attempt.Outcome.values())
              .filter(known -> known.name().equals(attempt.outcome()))
              .findFirst();
      if (outcome.isEmpty()) {
        return Optional.empty();
      }
      attempts = attempts.plus(attempt(attempt, outcome.get()));
    }
    return Optional.of(attempts);
  }

  /** The positions of its telemetry belong to another cluster; the bundle contains what counts. */
  private static Attempt attempt(AttemptView view, Attempt.Outcome outcome) {
    return new Attempt(
        view.number(),
        view.worker() == null ? "" : view.worker(),
        null,
        outcome,
        view.why(),
        view.openedAt(),
        null,
        view.resumedFrom(),
        view.startedAt(),
        view.endedAt(),
        view.lastIteration(),
        Objects.requireNonNullElse(view.places(), List.of()));
  }

  /** Gives its model those labels that no other model has. */
  private static PMap<String, String> addFreeLabels(
      RunRegistry registry, Run run, List<String> labels) {
    PMap<String, String> all = registry.labels();
    for (String label : labels) {
      all = all.containsKey(label) ? all : all.plus(label, run.id());
    }
    return all;
  }
}
