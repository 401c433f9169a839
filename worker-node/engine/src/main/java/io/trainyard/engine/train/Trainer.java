package io.trainyard.engine.train;

import io.trainyard.engine.train.folds.CrossValidationLoop;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.engine.train.folds.FoldWorkers;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * The entry point for training. It runs a {@link TrainingLoop} for one network, or a {@link
 * CrossValidationLoop} for several folds, on the calling thread. Thread-safe.
 *
 * @param ticker a source of monotonic nanoseconds, such as {@code System::nanoTime}
 */
public record Trainer(LongSupplier ticker) {

  /**
   * Trains for the remaining epochs, validates after each, and tests at the end.
   *
   * <p>Steering takes effect before the next iteration. If a request asks for fewer epochs than
   * have begun, the training ends after the current epoch. Requests for more epochs are accepted
   * until the test begins.
   *
   * @throws IOException if data cannot be read
   * @throws IllegalArgumentException if the job's state belongs to another network or other data
   */
  public TrainingOutcome train(
      TrainingJob job, TrainingListener listener, StopSignal stop, SteeringSource steering)
      throws IOException {
    return train(job, listener, stop, steering, HelperWorkers.NONE);
  }

  /**
   * Trains together with helpers, which share each {@link Round}. Folds do not use these helpers.
   */
  public TrainingOutcome train(
      TrainingJob job,
      TrainingListener listener,
      StopSignal stop,
      SteeringSource steering,
      HelperWorkers helpers)
      throws IOException {
    if (job.hyperparameters().folds() > 1) {
      FoldTrainer foldTrainer = new FoldTrainer(job, "", ticker);
      return trainFolds(job, listener, stop, steering, foldTrainer, FoldWorkers.local(foldTrainer));
    }
    return new TrainingLoop(job, listener, stop, steering, helpers, ticker).run();
  }

  /**
   * Trains the folds of a job on several workers, with the same result as on one. Steering takes
   * effect after the current segment, and a stopped training resumes from the last finished one.
   */
  public TrainingOutcome trainFolds(
      TrainingJob job,
      TrainingListener listener,
      StopSignal stop,
      SteeringSource steering,
      FoldTrainer foldTrainer,
      FoldWorkers workers)
      throws IOException {
    return new CrossValidationLoop(job, listener, stop, steering, foldTrainer, workers, ticker)
        .run();
  }
}
