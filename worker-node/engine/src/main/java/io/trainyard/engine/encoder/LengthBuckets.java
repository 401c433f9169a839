package io.trainyard.engine.encoder;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts inputs of the same shape into batches, so that none needs padding for another. */
final class LengthBuckets {
  private LengthBuckets() {}

  /** The indices of each batch, which has at most so many tokens, or one input. */
  static <T> List<List<Integer>> of(List<T> shapes, ToIntFunction<T> tokens, int mostTokens) {
    List<List<Integer>> batches = new ArrayList<>();
    IntStream.range(0, shapes.size())
        .boxed()
        .collect(Collectors.groupingBy(shapes::get))
        .forEach(
            (shape, alike) -> {
              int most = Math.max(1, mostTokens / tokens.applyAsInt(shape));
              for (int first = 0; first < alike.size(); first += most) {
                batches.add(alike.subList(first, Math.min(alike.size(), first + most)));
              }
            });
    return batches;
  }
}
