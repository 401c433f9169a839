package io.trainyard.contract.internal.series;

import java.util.BitSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Chooses the points that must remain when a part of a curve is reduced. */
public final class Extremes {
  private Extremes() {}

  /**
   * Marks the lowest and the highest finite value, and the first that is not finite, among the
   * indexes from {@code from} to before {@code to}.
   */
  public static void mark(BitSet kept, int from, int to, IntToDoubleFunction curve) {
    int lowest = -1;
    int highest = -1;
    int notFinite = -1;
    for (int i = from; i < to; i++) {
      double value = curve.applyAsDouble(i);
      if (Double.isFinite(value)) {
        lowest = lowest < 0 || value < curve.applyAsDouble(lowest) ? i : lowest;
        highest = highest < 0 || value > curve.applyAsDouble(highest) ? i : highest;
      } else if (notFinite < 0) {
        notFinite = i;
      }
    }
    IntStream.of(lowest, highest, notFinite).filter(i -> i >= 0).forEach(kept::set);
  }
}
