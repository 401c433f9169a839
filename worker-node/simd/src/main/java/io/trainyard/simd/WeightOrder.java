package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.WIDTH;

import java.util.List;

/**
 * Keeps the weight of a network's first layer transposed between two steps, so that {@link
 * SparseInput} need not transpose it and its gradient in each. The optimizer's state is transposed
 * with it, in place.
 *
 * <pre>
 * unit-major (DL4J's order)   (panels, WIDTH units, inputSize)
 * input-major                 (panels, inputSize, WIDTH units)
 * </pre>
 */
final class WeightOrder {
  private final int inputSize;
  private final int outputSize;

  /** The regions that are input-major now. */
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
