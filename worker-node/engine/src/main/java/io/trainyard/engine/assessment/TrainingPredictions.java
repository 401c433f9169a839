package io.trainyard.engine.assessment;

import java.util.List;
import java.util.Optional;

/**
 * The trained network's outputs for those of its training items that other computers have already
 * predicted.
 */
@FunctionalInterface
public interface TrainingPredictions {
  TrainingPredictions NONE = (first, count) -> Optional.empty();

  /** Returns the outputs for a range of items, or empty if one is missing. It never waits. */
  Optional<List<float[]>> of(long first, int count);
}
