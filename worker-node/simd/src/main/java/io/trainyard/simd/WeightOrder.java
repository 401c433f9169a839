package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.WIDTH;

import java.util.List;

/**
 * Keeps the weights of a network's first layer by input between two steps, so that {@link
 * SparseInput} need not transpose them and their gradient in each. The units of each panel are
 * transposed in place, and so is their part of the optimizer's state.
 */
final class WeightOrder {
  private final int inputs;
  private final int units;

  /** Empty while the weights are by unit. */
  private List<ParameterUpdate.Place> reordered = List.of();

  WeightOrder(int inputs, int units) {
    this.inputs = inputs;
    this.units = units;
  }

  boolean isByInput() {
    return !reordered.isEmpty();
  }

  void makeByInput(List<ParameterUpdate.Place> places) {
    if (!isByInput()) {
      transpose(places, WIDTH, inputs);
      reordered = places;
    }
  }

  void makeByUnit() {
    transpose(reordered, inputs, WIDTH);
    reordered = List.of();
  }

  private void transpose(List<ParameterUpdate.Place> places, int rows, int columns) {
    for (ParameterUpdate.Place place : places) {
      float[] copy = Workspace.ofThread().ofPanel(inputs).array;
      for (int unit = 0; unit < units; unit += WIDTH) {
        int start = place.first() + unit * inputs;
        System.arraycopy(place.numbers(), start, copy, 0, rows * columns);
        for (int column = 0; column < columns; column++) {
          gather(copy, column, columns, place.numbers(), start + column * rows, rows);
        }
      }
    }
  }

  private static void gather(float[] source, int from, int step, float[] row, int to, int length) {
    for (int i = 0; i < length; i++) {
      row[to + i] = source[from + i * step];
    }
  }
}
