package io.trainyard.data.item;

/**
 * Mixes seeds and counters into evenly distributed 64-bit numbers (the finalizer of SplitMix64;
 * Steele, Lea and Flood, 2014).
 */
public final class SeedMixer {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

  private SeedMixer() {}

  public static long mix(long value) {
    long z = value + GOLDEN_GAMMA;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /** Mixes two numbers; their order matters. */
  public static long mix(long a, long b) {
    return mix(mix(a) + b);
  }
}
