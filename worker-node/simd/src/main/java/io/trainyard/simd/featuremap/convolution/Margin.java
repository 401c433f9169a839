package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Elementwise;
import io.trainyard.simd.featuremap.FeatureMap;

/**
 * Copies an item into a larger map and out of it. If the map is no larger, the item's row serves as
 * the map.
 */
final class Margin {
  final FeatureMap item;
  final FeatureMap padded;
  private final int start;
  private final boolean copies;

  /**
   * @param offset the pixels of the margin above and left of the item
   * @param inRow whether the row may serve as the map
   */
  Margin(FeatureMap item, FeatureMap padded, int offset, boolean inRow) {
    this.item = item;
    this.padded = padded;
    this.start = offset * (padded.rowSize() + padded.stride());
    // Without whole vectors in a pixel, the last vector would reach beyond the row.
    this.copies = !inRow || !item.equals(padded) || item.stride() % BLOCK != 0;
  }

  /** Returns where the map of the item in this row is, for the other methods. */
  AlignedFloats place(float[] row, AlignedFloats memory) {
    return copies ? memory : AlignedFloats.unaligned(row);
  }

  void reserve(AlignedFloats map) {
    if (copies) {
      map.reserve(padded.size() + BLOCK);
    }
  }

  void clear(AlignedFloats map) {
    reserve(map);
    Elementwise.zero(map.array, map.origin, padded.size());
  }

  /** Copies the item, and fills the margin with zeros. */
  void pad(float[] source, AlignedFloats map) {
    if (!copies) {
      return;
    }
    reserve(map);
    int rowSize = item.rowSize();
    int step = padded.rowSize();
    int at = map.origin + start;
    Elementwise.zero(map.array, map.origin, start);
    for (int row = item.height(), from = 0; row > 0; row--, from += rowSize, at += step) {
      System.arraycopy(source, from, map.array, at, rowSize);
      int next = row > 1 ? at + step : map.origin + padded.size();
      Elementwise.zero(map.array, at + rowSize, next - at - rowSize);
    }
  }

  void crop(AlignedFloats map, float[] target) {
    int rowSize = item.rowSize();
    int step = padded.rowSize();
    for (int to = 0, at = map.origin + start, end = copies ? item.size() : 0;
        to < end;
        to += rowSize, at += step) {
      System.arraycopy(map.array, at, target, to, rowSize);
    }
  }
}
