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
 * @param items their places in the batch
 * @param trunkOutputs the row of each
 */
@SuppressWarnings("ArrayRecordComponent")
record MicroBatch(int[] items, float[][] trunkOutputs) {
  /** With fewer, a product mostly waits for its weights to come from memory. */
  private static final int MIN_TOKENS = 176;

  /** Divides consecutive items, from this place on, into parts with about equally many tokens. */
  static List<MicroBatch> of(float[][] rows, int first, ToIntFunction<float[]> counter) {
    int[] tokens = Stream.of(rows).mapToInt(counter).toArray();
    int all = IntStream.of(tokens).sum();
    // A power of two keeps the usual numbers of threads busy to the end.
    long count = Integer.highestOneBit(Math.max(1, all / MIN_TOKENS));
    while (divide(tokens, count).stream().anyMatch(part -> overflows(part, tokens))) {
      count *= 2;
    }
    return divide(tokens, count).stream()
        .map(
            own ->
                new MicroBatch(
                    IntStream.of(own).map(row -> first + row).toArray(),
                    IntStream.of(own).mapToObj(row -> rows[row]).toArray(float[][]::new)))
        .toList();
  }

  private static boolean overflows(int[] part, int[] tokens) {
    return part.length > 1
        && IntStream.of(part).map(row -> tokens[row]).sum() > TailPass.MAX_TOKENS;
  }

  /** The longest items come first, so that the short ones even out the last parts. */
  private static List<int[]> divide(int[] tokens, long count) {
    int all = IntStream.of(tokens).sum();
    Map<Long, IntStream.Builder> parts = new TreeMap<>();
    int before = 0;
    for (int row :
        IntStream.range(0, tokens.length)
            .boxed()
            .sorted(Comparator.comparing(at -> -tokens[at]))
            .toList()) {
      parts
          .computeIfAbsent((before + tokens[row] / 2) * count / all, part -> IntStream.builder())
          .add(row);
      before += tokens[row];
    }
    return parts.values().stream().map(part -> part.build().toArray()).toList();
  }
}
