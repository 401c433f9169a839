package io.trainyard.engine.train.folds;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The workers that carry out the jobs of a cross-validation. The training's thread calls them. */
@FunctionalInterface
public interface FoldWorkers extends AutoCloseable {
  /** Returns workers that run all jobs in this process. */
  static FoldWorkers local(FoldTrainer own) {
    return (open, stopped) -> own.train(open.stream().limit(own.jobsAtOnce()).toList(), stopped);
  }

  /**
   * Waits until at least one of the jobs is done, and returns the new results.
   *
   * @param open the jobs, with the most urgent first; jobs of earlier calls that are missing here
   *     are no longer needed
   * @param stopped must be asked at least once a second
   * @return empty if stopped
   */
  Optional<List<FoldResult>> finishSome(List<FoldJob> open, BooleanSupplier stopped)
      throws IOException;

  /** Withdraws the open jobs. Calling it twice is harmless. */
  @Override
  default void close() {}
}
