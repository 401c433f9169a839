package io.trainyard.engine.model;

import java.util.List;
import java.util.Optional;

/** The outputs of a trained network for those items of a split that helpers have predicted. */
@FunctionalInterface
public interface KnownPredictions {
  KnownPredictions NONE = (first, count) -> Optional.empty();

  /** Returns the outputs for a range of items, or empty if one is missing. It never waits. */
  Optional<List<float[]>> of(long first, int count);
}
