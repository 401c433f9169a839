package io.trainyard.data.item.parts;

import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.item.Shuffle;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Finds the items of {@link PartSpan}s. All workers find the same ones. Not thread-safe. */
public final class PartOrder {
  /** A few parts are in use at a time, and shuffling one again takes less than a millisecond. */
  private static final int MAX_KEPT_PASSES = 64;

  private final ItemParts parts;
  private final long seed;
  private final Map<Pass, int[]> orders = new HashMap<>();

  private record Pass(int part, long number) {}

  public PartOrder(ItemParts parts, long seed) {
    this.parts = parts;
    this.seed = seed;
  }

  /** Returns the indices of the spans' items, mixed so that each batch draws from all spans. */
  public int[] indicesOf(List<PartSpan> spans) {
    int[] indices = spans.stream().flatMapToInt(this::indicesOf).toArray();
    Shuffle.shuffle(indices, new SplittableRandom(SeedMixer.mix(seed, Arrays.hashCode(indices))));
    return indices;
  }

  /** Returns in which pass most of these items are, from 1. It takes the place of the epoch. */
  public int passOf(List<PartSpan> spans) {
    PartSpan longest = Collections.max(spans, Comparator.comparingInt(PartSpan::count));
    return 1 + (int) ((longest.from() + longest.count() / 2) / parts.sizeOf(longest.part()));
  }

  private IntStream indicesOf(PartSpan span) {
    int size = parts.sizeOf(span.part());
    return LongStream.range(span.from(), span.from() + span.count())
        .mapToInt(at -> order(new Pass(span.part(), at / size))[(int) (at % size)]);
  }

  private int[] order(Pass pass) {
    if (orders.size() > MAX_KEPT_PASSES) {
      orders.clear();
    }
    return orders.computeIfAbsent(pass, this::shuffle);
  }

  private int[] shuffle(Pass pass) {
    int first = parts.firstOf(pass.part());
    int[] order = IntStream.range(first, first + parts.sizeOf(pass.part())).toArray();
    long passSeed = SeedMixer.mix(SeedMixer.mix(seed, pass.part()), pass.number());
    Shuffle.shuffle(order, new SplittableRandom(passSeed));
    return order;
  }
}
