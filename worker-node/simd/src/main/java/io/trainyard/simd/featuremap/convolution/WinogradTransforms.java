package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.POINT_STRIDE;

import jdk.incubator.vector.FloatVector;

/**
 * The transforms of Winograd's F(4, 3) along one axis, for the points 0, ±1, ±2 and infinity. Each
 * call transforms many rows or columns of tiles, one vector of channels at a time. The six points
 * of one lie at a distance of {@link BlockedMatrices#POINT_STRIDE}.
 */
final class WinogradTransforms {
  /** The matrix G, which turns three weights into six points. */
  static final double[][] WEIGHTS = {
    {1.0 / 4, 0, 0},
    {-1.0 / 6, -1.0 / 6, -1.0 / 6},
    {-1.0 / 6, 1.0 / 6, -1.0 / 6},
    {1.0 / 24, 1.0 / 12, 1.0 / 6},
    {1.0 / 24, -1.0 / 12, 1.0 / 6},
    {0, 0, 1}
  };

  /** Where each row or column of pixels begins, and the distance between its pixels. */
  static final class Walk {
    private final int[] offsets;
    private final int stride;

    Walk(int[] offsets, int stride) {
      this.offsets = offsets;
      this.stride = stride;
    }
  }

  /** Bounds a stride for the compiler, as {@code INDEX_MASK} bounds an index. */
  private static final int STRIDE_MASK = (1 << 24) - 1;

  private WinogradTransforms() {}

  /** Applies Bᵀ: six pixels become six points. */
  static void input(float[] source, int from, Walk reading, float[] target, int to, int[] targets) {
    int[] sources = reading.offsets;
    int in = reading.stride & STRIDE_MASK;
    FloatVector two = FloatVector.broadcast(FLOATS, 2f);
    FloatVector minusFour = FloatVector.broadcast(FLOATS, -4f);
    for (int i = 0; i < sources.length; i++) {
      int at = (from + sources[i]) & INDEX_MASK;
      FloatVector d0 = FloatVector.fromArray(FLOATS, source, at);
      FloatVector d1 = FloatVector.fromArray(FLOATS, source, at + in);
      FloatVector d2 = FloatVector.fromArray(FLOATS, source, at + 2 * in);
      FloatVector d3 = FloatVector.fromArray(FLOATS, source, at + 3 * in);
      FloatVector d4 = FloatVector.fromArray(FLOATS, source, at + 4 * in);
      FloatVector d5 = FloatVector.fromArray(FLOATS, source, at + 5 * in);
      FloatVector even = d2.fma(minusFour, d4);
      FloatVector odd = d1.fma(minusFour, d3);
      FloatVector evenOfTwo = d4.sub(d2);
      FloatVector oddOfTwo = d3.sub(d1).mul(two);
      at = (to + targets[i]) & INDEX_MASK;
      d2.sub(d0).fma(minusFour, evenOfTwo).intoArray(target, at);
      even.add(odd).intoArray(target, at + POINT_STRIDE);
      even.sub(odd).intoArray(target, at + 2 * POINT_STRIDE);
      evenOfTwo.add(oddOfTwo).intoArray(target, at + 3 * POINT_STRIDE);
      evenOfTwo.sub(oddOfTwo).intoArray(target, at + 4 * POINT_STRIDE);
      d3.fma(minusFour, d5.sub(odd)).intoArray(target, at + 5 * POINT_STRIDE);
    }
  }

  /** Applies Aᵀ: six points become four pixels. */
  static void output(
      float[] source, int from, int[] sources, float[] target, int to, Walk writing) {
    int[] targets = writing.offsets;
    int out = writing.stride & STRIDE_MASK;
    FloatVector two = FloatVector.broadcast(FLOATS, 2f);
    FloatVector four = FloatVector.broadcast(FLOATS, 4f);
    FloatVector eight = FloatVector.broadcast(FLOATS, 8f);
    for (int i = 0; i < sources.length; i++) {
      int at = (from + sources[i]) & INDEX_MASK;
      FloatVector m0 = FloatVector.fromArray(FLOATS, source, at);
      FloatVector m1 = FloatVector.fromArray(FLOATS, source, at + POINT_STRIDE);
      FloatVector m2 = FloatVector.fromArray(FLOATS, source, at + 2 * POINT_STRIDE);
      FloatVector m3 = FloatVector.fromArray(FLOATS, source, at + 3 * POINT_STRIDE);
      FloatVector m4 = FloatVector.fromArray(FLOATS, source, at + 4 * POINT_STRIDE);
      FloatVector m5 = FloatVector.fromArray(FLOATS, source, at + 5 * POINT_STRIDE);
      FloatVector even = m1.add(m2);
      FloatVector odd = m1.sub(m2);
      FloatVector evenOfTwo = m3.add(m4);
      FloatVector oddOfTwo = m3.sub(m4);
      at = (to + targets[i]) & INDEX_MASK;
      m0.add(even).add(evenOfTwo).intoArray(target, at);
      oddOfTwo.fma(two, odd).intoArray(target, at + out);
      evenOfTwo.fma(four, even).intoArray(target, at + 2 * out);
      oddOfTwo.fma(eight, odd.add(m5)).intoArray(target, at + 3 * out);
    }
  }

  /** Applies A: the gradients of four pixels become those of six points. */
  static void gradOutput(
      float[] source, int from, Walk reading, float[] target, int to, int[] targets) {
    int[] sources = reading.offsets;
    int in = reading.stride & STRIDE_MASK;
    FloatVector two = FloatVector.broadcast(FLOATS, 2f);
    FloatVector four = FloatVector.broadcast(FLOATS, 4f);
    for (int i = 0; i < sources.length; i++) {
      int at = (from + sources[i]) & INDEX_MASK;
      FloatVector y0 = FloatVector.fromArray(FLOATS, source, at);
      FloatVector y1 = FloatVector.fromArray(FLOATS, source, at + in);
      FloatVector y2 = FloatVector.fromArray(FLOATS, source, at + 2 * in);
      FloatVector y3 = FloatVector.fromArray(FLOATS, source, at + 3 * in);
      FloatVector even = y0.add(y2);
      FloatVector odd = y1.add(y3);
      FloatVector evenOfTwo = y2.fma(four, y0);
      FloatVector oddOfTwo = y3.fma(four, y1).mul(two);
      at = (to + targets[i]) & INDEX_MASK;
      y0.intoArray(target, at);
      even.add(odd).intoArray(target, at + POINT_STRIDE);
      even.sub(odd).intoArray(target, at + 2 * POINT_STRIDE);
      evenOfTwo.add(oddOfTwo).intoArray(target, at + 3 * POINT_STRIDE);
      evenOfTwo.sub(oddOfTwo).intoArray(target, at + 4 * POINT_STRIDE);
      y3.intoArray(target, at + 5 * POINT_STRIDE);
    }
  }

  /**
   * Applies B: the gradients of six points become those of six pixels. The first two pixels also
   * belong to the tile before, so it adds to them.
   */
  static void gradInput(
      float[] source, int from, int[] sources, float[] target, int to, Walk writing) {
    int[] targets = writing.offsets;
    int out = writing.stride & STRIDE_MASK;
    FloatVector two = FloatVector.broadcast(FLOATS, 2f);
    FloatVector four = FloatVector.broadcast(FLOATS, 4f);
    for (int i = 0; i < sources.length; i++) {
      int at = (from + sources[i]) & INDEX_MASK;
      FloatVector r0 = FloatVector.fromArray(FLOATS, source, at);
      FloatVector r1 = FloatVector.fromArray(FLOATS, source, at + POINT_STRIDE);
      FloatVector r2 = FloatVector.fromArray(FLOATS, source, at + 2 * POINT_STRIDE);
      FloatVector r3 = FloatVector.fromArray(FLOATS, source, at + 3 * POINT_STRIDE);
      FloatVector r4 = FloatVector.fromArray(FLOATS, source, at + 4 * POINT_STRIDE);
      FloatVector r5 = FloatVector.fromArray(FLOATS, source, at + 5 * POINT_STRIDE);
      FloatVector even = r1.add(r2).add(r0);
      FloatVector odd = r5.sub(r1.sub(r2));
      FloatVector evenOfTwo = r3.add(r4).add(r0);
      FloatVector oddOfTwo = r3.sub(r4).mul(two);
      at = (to + targets[i]) & INDEX_MASK;
      r0.fma(four, FloatVector.fromArray(FLOATS, target, at)).intoArray(target, at);
      odd.fma(four, FloatVector.fromArray(FLOATS, target, at + out).sub(oddOfTwo))
          .intoArray(target, at + out);
      even.fma(four, evenOfTwo).neg().intoArray(target, at + 2 * out);
      oddOfTwo.sub(r5.fma(four, odd)).intoArray(target, at + 3 * out);
      even.add(evenOfTwo).sub(r0).intoArray(target, at + 4 * out);
      r5.intoArray(target, at + 5 * out);
    }
  }

  /** Writes a vector of zeros at each offset. */
  static void clear(float[] target, int to, int[] offsets) {
    for (int offset : offsets) {
      FloatVector.zero(FLOATS).intoArray(target, to + offset);
    }
  }
}
