package io.trainyard.data.item;

import java.math.BigInteger;
import java.util.Objects;

/**
 * A fixed permutation of 0..n-1 that needs no memory: {@code i -> (a*i + b) mod n} with a coprime
 * to n. The step a is close to n divided by the golden ratio, so neighbours come from distant
 * positions and a dataset sorted by class comes out mixed.
 */
public final class InterleavedOrder {
  private static final double GOLDEN_SECTION = 0.6180339887498949;

  private final long items;
  private final long step;
  private final long start;

  public InterleavedOrder(long items) {
    if (items < 1 || items > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("1 to 2^31-1 items can be interleaved, not " + items);
    }
    this.items = items;
    this.step = coprimeNear(Math.max(1, Math.round(items * GOLDEN_SECTION)), items);
    this.start = items / 3;
  }

  public long indexAt(long position) {
    Objects.checkIndex(position, items);
    return (step * position + start) % items;
  }

  private static long coprimeNear(long wanted, long items) {
    long candidate = wanted;
    while (BigInteger.valueOf(candidate).gcd(BigInteger.valueOf(items)).intValue() != 1) {
      candidate++;
    }
    return candidate;
  }
}
