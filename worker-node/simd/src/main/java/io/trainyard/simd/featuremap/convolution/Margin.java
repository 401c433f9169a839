package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Elementwise;
import io.trainyard.simd.featuremap.FeatureMap;

/**
 * Copies an item into a larger map and out of it.
 *
 * @param offset the pixels of the margin above and left of the item
 */
record Margin(FeatureMap item, FeatureMap padded, int offset) {
  /** The last vector of a segment may reach beyond the last pixel. */
  AlignedFloats reserve(AlignedFloats memory) {
    return memory.reserve(padded.size() + BLOCK);
  }

  void clear(AlignedFloats memory) {
    Elementwise.zero(reserve(memory).array, memory.origin, padded.size());
  }

  /** Copies the item, and fills the margin with zeros. */
  void pad(float[] source, AlignedFloats memory) {
    float[] target = reserve(memory).array;
    int rowSize = item.rowSize();
    int step = padded.rowSize();
    int at = start(memory);
    Elementwise.zero(target, memory.origin, at - memory.origin);
    for (int row = item.height(), from = 0; row > 0; row--, from += rowSize, at += step) {
      System.arraycopy(source, from, target, at, rowSize);
      int next = row > 1 ? at + step : memory.origin + padded.size();
      Elementwise.zero(target, at + rowSize, next - at - rowSize);
    }
  }

  void crop(AlignedFloats memory, float[] target) {
    int rowSize = item.rowSize();
    int step = padded.rowSize();
    for (int to = 0, at = start(memory), end = item.size(); to < end; to += rowSize, at += step) {
      System.arraycopy(memory.array, at, target, to, rowSize);
    }
  }

  private int start(AlignedFloats memory) {
    return memory.origin + offset * (padded.rowSize() + padded.stride());
  }
}
