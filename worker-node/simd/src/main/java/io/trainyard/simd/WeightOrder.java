package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.WIDTH;

import java.util.List;

/**
 * Keeps the weights of a network's first layer by input between two steps, so that {@link
 * SparseInput} need not transpose them and their gradient in each. The units of each panel are
 * transposed in place, and so is their part of the optimizer's state.
 */
final class WeightOrder {
  private final int inputSize;
  private final int outputSize;

  /** Empty while the weights are by unit. */
  private List<ParameterUpdate.Region> reordered = List.of();

  WeightOrder(int inputSize, int outputSize) {
    this.inputSize = inputSize;
    this.outputSize = outputSize;
  }

  boolean isInputMajor() {
    return !reordered.isEmpty();
  }

  void toInputMajor(List<ParameterUpdate.Region> regions) {
    if (!isInputMajor()) {
      transpose(regions, WIDTH, inputSize);
      reordered = regions;
    }
  }

  void toUnitMajor() {
    transpose(reordered, inputSize, WIDTH);
    reordered = List.of();
  }

  private void transpose(List<ParameterUpdate.Region> regions, int rows, int columns) {
    for (ParameterUpdate.Region region : regions) {
      float[] copy = Workspace.current().panelSums(inputSize).array;
      for (int unit = 0; unit < outputSize; unit += WIDTH) {
        int start = region.offset() + unit * inputSize;
        System.arraycopy(region.array(), start, copy, 0, rows * columns);
        for (int column = 0; column < columns; column++) {
          gather(copy, column, columns, region.array(), start + column * rows, rows);
        }
      }
    }
  }

  private static void gather(
      float[] source, int from, int stride, float[] row, int to, int length) {
    for (int i = 0; i < length; i++) {
      row[to + i] = source[from + i * stride];
    }
  }
}
