package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.AlignedFloats;
import jdk.incubator.vector.FloatVector;

/**
 * The kernel of both sparse backward passes: {@code destination += the sum of factors[i] *
 * patch[i]}. A patch is three rows of an array, and begins at {@code starts[i]}. Not thread-safe.
 */
final class WeightedPatches {
  /** This many columns are summed at once. Rows are read and written in whole strips. */
  static final int STRIP = 3 * LANES;

  private final int columns;
  private final int sourceStride;
  private final int destinationStride;

  /** Callers fill both directly, because a call for each patch would take longer than its sum. */
  final int[] starts;

  final float[] factors;

  /**
   * @param sourceStride the distance between two rows of a patch in the source
   * @param destinationStride the distance between two rows of the patch in the destination
   */
  WeightedPatches(int capacity, int columns, int sourceStride, int destinationStride) {
    this.columns = columns;
    this.sourceStride = sourceStride;
    this.destinationStride = destinationStride;
    this.starts = new int[capacity];
    this.factors = new float[capacity];
  }

  float sumOfFactors(int count) {
    float sum = 0;
    for (int i = 0; i < count; i++) {
      sum += factors[i];
    }
    return sum;
  }

  /** Adds the weighted sum of the first {@code count} patches to the patch at index {@code at}. */
  void addTo(float[] destination, int at, AlignedFloats source, int count) {
    for (int column = 0; count > 0 && column < columns; column += STRIP) {
      addStrip(destination, at + column, source.array, source.origin + column, count);
    }
  }

  private void addStrip(float[] destination, int to, float[] source, int column, int count) {
    FloatVector a0 = FloatVector.zero(FLOATS);
    FloatVector b0 = a0;
    FloatVector c0 = a0;
    FloatVector a1 = a0;
    FloatVector b1 = a0;
    FloatVector c1 = a0;
    FloatVector a2 = a0;
    FloatVector b2 = a0;
    FloatVector c2 = a0;
    for (int i = 0; i < count; i++) {
      FloatVector factor = FloatVector.broadcast(FLOATS, factors[i]);
      int from = (starts[i] + column) & INDEX_MASK;
      a0 = FloatVector.fromArray(FLOATS, source, from).fma(factor, a0);
      b0 = FloatVector.fromArray(FLOATS, source, from + LANES).fma(factor, b0);
      c0 = FloatVector.fromArray(FLOATS, source, from + 2 * LANES).fma(factor, c0);
      from = (from + sourceStride) & INDEX_MASK;
      a1 = FloatVector.fromArray(FLOATS, source, from).fma(factor, a1);
      b1 = FloatVector.fromArray(FLOATS, source, from + LANES).fma(factor, b1);
      c1 = FloatVector.fromArray(FLOATS, source, from + 2 * LANES).fma(factor, c1);
      from = (from + sourceStride) & INDEX_MASK;
      a2 = FloatVector.fromArray(FLOATS, source, from).fma(factor, a2);
      b2 = FloatVector.fromArray(FLOATS, source, from + LANES).fma(factor, b2);
      c2 = FloatVector.fromArray(FLOATS, source, from + 2 * LANES).fma(factor, c2);
    }
    int at = to & INDEX_MASK;
    int second = (at + destinationStride) & INDEX_MASK;
    int third = (second + destinationStride) & INDEX_MASK;
    FloatVector.fromArray(FLOATS, destination, at).add(a0).intoArray(destination, at);
    FloatVector.fromArray(FLOATS, destination, at + LANES)
        .add(b0)
        .intoArray(destination, at + LANES);
    FloatVector.fromArray(FLOATS, destination, at + 2 * LANES)
        .add(c0)
        .intoArray(destination, at + 2 * LANES);
    FloatVector.fromArray(FLOATS, destination, second).add(a1).intoArray(destination, second);
    FloatVector.fromArray(FLOATS, destination, second + LANES)
        .add(b1)
        .intoArray(destination, second + LANES);
    FloatVector.fromArray(FLOATS, destination, second + 2 * LANES)
        .add(c1)
        .intoArray(destination, second + 2 * LANES);
    FloatVector.fromArray(FLOATS, destination, third).add(a2).intoArray(destination, third);
    FloatVector.fromArray(FLOATS, destination, third + LANES)
        .add(b2)
        .intoArray(destination, third + LANES);
    FloatVector.fromArray(FLOATS, destination, third + 2 * LANES)
        .add(c2)
        .intoArray(destination, third + 2 * LANES);
  }
}
