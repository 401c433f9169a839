package io.trainyard.engine.tuning;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The items of a batch that pass the encoder together. The division depends only on the items, so
 * the bits do not depend on the threads.
 *
 * @param items the positions of the items in the batch
 * @param trunkOutputs the trunk's output for each item
 */
@SuppressWarnings("ArrayRecordComponent")
record MicroBatch(int[] items, float[][] trunkOutputs) {
  /** With fewer tokens, a matrix product mostly waits for its weights to come from memory. */
  private static final int MIN_TOKENS = 176;

  /**
   * Divides items into micro-batches with about equally many tokens.
   *
   * @param rows the trunk's output for consecutive items of the batch
   * @param first the position of the first of them in the batch
   */
  static List<MicroBatch> of(float[][] rows, int first, ToIntFunction<float[]> tokenCounter) {
    int[] tokenCounts = Stream.of(rows).mapToInt(tokenCounter).toArray();
    int totalTokens = IntStream.of(tokenCounts).sum();
    // A power of two keeps the usual numbers of threads busy to the end.
    long count = Integer.highestOneBit(Math.max(1, totalTokens / MIN_TOKENS));
    while (divide(tokenCounts, count).stream().anyMatch(part -> overflows(part, tokenCounts))) {
      count *= 2;
    }
    return divide(tokenCounts, count).stream()
        .map(members ->
            new MicroBatch(
                IntStream.of(members).map(row -> first + row).toArray(),
                IntStream.of(members).mapToObj(row -> rows[row]).toArray(float[][]::new)))
        .toList();
  }

  private static boolean overflows(int[] part, int[] tokenCounts) {
    return part.length > 1
        && IntStream.of(part).map(row -> tokenCounts[row]).sum() > TailPass.MAX_TOKENS;
  }

  /** The longest items come first, so that the short ones even out the last parts. */
  private static List<int[]> divide(int[] tokenCounts, long count) {
    int totalTokens = IntStream.of(tokenCounts).sum();
    Map<Long, IntStream.Builder> parts = new TreeMap<>();
    int before = 0;
    for (int row :
        IntStream.range(0, tokenCounts.length)
            .boxed()
            .sorted(Comparator.comparingInt(at -> -tokenCounts[at]))
            .toList()) {
      parts
          .computeIfAbsent(
              (before + tokenCounts[row] / 2) * count / totalTokens, part -> IntStream.builder())
          .add(row);
      before += tokenCounts[row];
    }
    return parts.values().stream().map(part -> part.build().toArray()).toList();
  }
}
