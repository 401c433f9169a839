package io.trainyard.node.master.predict;

import io.trainyard.data.threads.ComputeThreads;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Spreads work of microseconds for each item of a batch over the free threads. */
final class ParallelItems {
  /** Smaller pieces would make threads mostly wait, and small requests would wake them. */
  private static final int ITEMS_PER_PIECE = 8;

  private ParallelItems() {}

  /** Returns the results in the order of the items. */
  static <T> List<T> map(int items, IntFunction<T> work) {
    if (items <= ITEMS_PER_PIECE) {
      return IntStream.range(0, items).mapToObj(work).toList();
    }
    AtomicReferenceArray<T> results = new AtomicReferenceArray<>(items);
    ComputeThreads.shared()
        .forEach(
            (items + ITEMS_PER_PIECE - 1) / ITEMS_PER_PIECE,
            piece -> {
              int end = Math.min(items, (piece + 1) * ITEMS_PER_PIECE);
              for (int i = piece * ITEMS_PER_PIECE; i < end; i++) {
                results.set(i, work.apply(i));
              }
            });
    return IntStream.range(0, items).mapToObj(results::get).toList();
  }
}
