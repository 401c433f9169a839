package io.trainyard.engine.novelty;

import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.Arrays;
import java.util.Optional;

/** A range of an item's features, such as its embedding. Model files store it under these names. */
public record FeatureSlice(int from, int size) implements NoveltyFeatures {

  /** Larger items are compared only by a sketch or by their embeddings. */
  private static final int MAX_WHOLE_ITEM = 4096;

  public FeatureSlice {
    NoveltyDetector.require(from >= 0 && size > 0);
  }

  /** Returns all features of an item, or empty if there are too many. */
  public static Optional<NoveltyFeatures> whole(ItemShape input) {
    return input.size() > MAX_WHOLE_ITEM
        ? Optional.empty()
        : Optional.of(new FeatureSlice(0, input.size()));
  }

  @Override
  public boolean fits(ItemShape input) {
    return (long) from + size <= input.size();
  }

  @Override
  public float[] of(float[] item) {
    return Arrays.copyOfRange(item, from, from + size);
  }

  @Override
  public String addTo(OnnxGraph graph, String items) {
    return graph.slice(items, 1, from, (long) from + size);
  }
}
