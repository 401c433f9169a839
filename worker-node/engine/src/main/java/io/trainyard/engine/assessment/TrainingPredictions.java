package io.trainyard.engine.assessment;

import java.util.List;
import java.util.Optional;

/** The trained network's answers to its training items, as far as other computers have them. */
@FunctionalInterface
public interface TrainingPredictions {
  TrainingPredictions NONE = (first, count) -> Optional.empty();

  /** The outputs for each of these items; empty if one is missing. Never waits for them. */
  Optional<List<float[]>> of(long first, int count);
}
