package io.trainyard.engine.runtime;

import io.trainyard.simd.SimdAvailability;

/**
 * The speed of a core of this computer, relative to that for which the estimates of times are
 * written. Processors differ by a factor of four and more. The first use takes a third of a second.
 */
public final class ProcessorSpeed {
  /** The operations per second of an older server's core with AVX-512. */
  private static final double REFERENCE_PEAK = 80e9;

  // Beyond these, memory and not arithmetic decides how long a step takes.
  private static final double LOWEST = 0.4;
  private static final double HIGHEST = 4;

  private static final double FACTOR =
      SimdAvailability.isAvailable()
          ? Math.max(
              LOWEST, Math.min(HIGHEST, PeakSpeed.measure(System::nanoTime) / REFERENCE_PEAK))
          : 1;

  private ProcessorSpeed() {}

  public static double factor() {
    return FACTOR;
  }
}
