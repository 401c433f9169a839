package io.trainyard.engine.runtime;

import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.SimdAvailability;
import io.trainyard.simd.Splitter;
import java.util.function.LongSupplier;

/** Measures how fast one core multiplies matrices. It requires {@link SimdAvailability}. */
final class PeakSpeed {
  /** Such a product fits into the cache, and is too short for most interruptions. */
  private static final int SIDE = 192;

  /** The JVM has compiled the kernel after a few dozen products. */
  private static final int PRODUCTS = 300;

  private PeakSpeed() {}

  /** Returns the floating-point operations per second of the fastest product. */
  static double measure(LongSupplier nanoTime) {
    Matrix operand = new Matrix().clear(SIDE, SIDE);
    Matrix result = new Matrix().clear(SIDE, SIDE);
    MatMul matMul = new MatMul();
    matMul.pack(operand.whole(), SIDE, SIDE, Splitter.NONE);
    long fastest = Long.MAX_VALUE;
    for (int i = 0; i < PRODUCTS; i++) {
      long start = nanoTime.getAsLong();
      matMul.multiply(operand.whole(), SIDE, result.whole(), false);
      fastest = Math.min(fastest, nanoTime.getAsLong() - start);
    }
    return 2e9 * SIDE * SIDE * SIDE / Math.max(1, fastest);
  }
}
