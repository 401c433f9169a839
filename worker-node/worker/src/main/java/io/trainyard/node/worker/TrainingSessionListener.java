package io.trainyard.node.worker;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Score;

/** Receives the events of a training. Thread-safe; never blocks. */
public interface TrainingSessionListener {

  /** The starting state is known; the training waits for {@link TrainingSession#begin}. */
  void ready(TrainingStart start);

  /**
   * Called before every step. False suspends the training until {@link
   * TrainingSession#recheckPermission} is called and the answer is true.
   */
  boolean mayTrain();

  /**
   * A steering request was applied. Called before any checkpoint that contains the change is saved.
   *
   * @param request the journal offset of the request
   * @param iteration the last iteration before the change
   */
  void steeringApplied(long request, long iteration);

  /**
   * An epoch was validated. Called before a checkpoint of this epoch is saved; a resumed training
   * may call it again for the same epoch, with the same result.
   *
   * @param loss mean cross-entropy over the validation split
   */
  void epochValidated(int epoch, Score score, double loss);

  void checkpointSaved(Checkpoint checkpoint);

  /** The training has ended; no other call follows. */
  void ended(SessionOutcome outcome);

  /**
   * Where an attempt starts.
   *
   * @param resumedFrom the iteration of the checkpoint, 0 for a new training
   * @param metrics the earliest position of this attempt's metrics
   * @param logs the earliest position of its log lines
   */
  record TrainingStart(long resumedFrom, StreamPosition metrics, StreamPosition logs) {}

  sealed interface SessionOutcome {
    /** The number of iterations done in all attempts. */
    long lastIteration();

    record Finished(RunResult result) implements SessionOutcome {
      @Override
      public long lastIteration() {
        return result.lastIteration();
      }
    }

    record Stopped(long lastIteration) implements SessionOutcome {}

    /** Another attempt would fail in the same way. */
    record PermanentFailure(RunError error, long lastIteration) implements SessionOutcome {}

    /** Another attempt may succeed. */
    record TemporaryFailure(RunError error, long lastIteration) implements SessionOutcome {}
  }
}
