package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Elementwise;
import io.trainyard.simd.featuremap.FeatureMap;
import jdk.incubator.vector.FloatVector;

/**
 * Stores padded items as (block of channels, item, row, pixel, {@link FeatureMap#BLOCK}), so that
 * the pixels of one block are consecutive.
 */
record Planes(FeatureMap item, int padding, int items) {
  int rowSize() {
    return (item.width() + 2 * padding) * BLOCK;
  }

  int itemSize() {
    return (item.height() + 2 * padding) * rowSize();
  }

  /** Returns the index of a channel's first value. */
  int start(int channel) {
    return channel / BLOCK * items * itemSize() + channel % BLOCK;
  }

  /** Fills the memory with zeros. */
  AlignedFloats clear(AlignedFloats memory) {
    memory.reserve(start(item.stride()));
    Elementwise.zero(memory.array, memory.origin, start(item.stride()));
    return memory;
  }

  void write(float[] row, AlignedFloats planes, int index) {
    forEachRow(
        index,
        (inRow, inPlanes) ->
            copy(row, inRow, item.stride(), planes.array, planes.origin + inPlanes, BLOCK));
  }

  void read(AlignedFloats planes, int index, float[] row) {
    forEachRow(
        index,
        (inRow, inPlanes) ->
            copy(planes.array, planes.origin + inPlanes, BLOCK, row, inRow, item.stride()));
  }

  private interface RowCopy {
    void copy(int inRow, int inPlanes);
  }

  private void forEachRow(int index, RowCopy copy) {
    int rowSize = rowSize();
    int first = index * itemSize() + padding * (rowSize + BLOCK);
    for (int channel = 0; channel < item.stride(); channel += LANES) {
      int to = first + start(channel);
      for (int from = channel, size = item.size(), step = item.rowSize();
          from < size;
          from += step, to += rowSize) {
        copy.copy(from, to);
      }
    }
  }

  private void copy(float[] source, int from, int fromStep, float[] target, int to, int toStep) {
    for (int pixel = 0, width = item.width(); pixel < width; pixel++) {
      FloatVector.fromArray(FLOATS, source, from + pixel * fromStep)
          .intoArray(target, to + pixel * toStep);
    }
  }
}
