package io.trainyard.engine.train;

import io.trainyard.engine.train.folds.CrossValidationLoop;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.engine.train.folds.FoldWorkers;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * Trains networks. Thread-safe; a training runs on the calling thread.
 *
 * @param ticker monotonic nanoseconds, such as {@code System::nanoTime}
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

  /** Trains together with other workers, see {@link Round}. Folds are trained without them. */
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
   * Trains the folds of a job together with other workers, who do not change the result. Steering
   * takes effect after the current segment, and a stopped training is where the last one ended.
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
