package io.trainyard.engine.train.folds;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The workers that do the jobs of a training with folds. Called on the learning thread. */
@FunctionalInterface
public interface FoldWorkers extends AutoCloseable {
  /** The training does all its jobs itself. */
  static FoldWorkers local(FoldTrainer own) {
    return (open, stopped) -> own.train(open.stream().limit(own.jobsAtOnce()).toList(), stopped);
  }

  /**
   * Gets at least one of the jobs done.
   *
   * @param open the most urgent first; jobs of earlier calls that are missing here are not needed
   * @param stopped must be asked at least once a second
   * @return empty if stopped
   */
  Optional<List<FoldResult>> finishSome(List<FoldJob> open, BooleanSupplier stopped)
      throws IOException;

  /** Withdraws the open jobs. May be called twice. */
  @Override
  default void close() {}
}
