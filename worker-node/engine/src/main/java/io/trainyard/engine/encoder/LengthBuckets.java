package io.trainyard.engine.encoder;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts inputs of the same shape into batches, so that none needs padding for another. */
final class LengthBuckets {
  private LengthBuckets() {}

  /**
   * Returns the indices of each batch. A batch has at most {@code maxTokens}, or only one input.
   */
  static <T> List<List<Integer>> of(List<T> shapes, ToIntFunction<T> tokens, int maxTokens) {
    List<List<Integer>> batches = new ArrayList<>();
    IntStream.range(0, shapes.size())
        .boxed()
        .collect(Collectors.groupingBy(shapes::get))
        .forEach((shape, alike) -> {
          int batchSize = Math.max(1, maxTokens / tokens.applyAsInt(shape));
          for (int first = 0; first < alike.size(); first += batchSize) {
            batches.add(alike.subList(first, Math.min(alike.size(), first + batchSize)));
          }
        });
    return batches;
  }
}
