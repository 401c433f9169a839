package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.DEPTH;
import static io.trainyard.simd.SparsePanel.WIDTH;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Layer.Pass;
import io.trainyard.simd.tile.GemmTile;
import java.util.List;

/**
 * The sums and the gradient of a {@link DenseLayer} whose input is mostly zero, as in drawings,
 * counted words and one-hot categories. Both need the weights by input, so they are transposed in
 * each pass, unless a {@link WeightOrder} keeps them so.
 */
final class SparseInput {
  /** The lists of a wider input would take too much heap. */
  private static final int MAX_INPUTS = 4096;

  /** A multiplication takes so many times as long as in a {@link GemmTile}: it reads a number. */
  private static final double COST_OF_PRODUCT = 3;

  /** Transposing a weight takes as long as this many multiplications in a tile. */
  private static final double COST_OF_WEIGHT = 2 * LANES;

  /**
   * Above the density for reordering, because changing the order with every batch would be slow.
   */
  private static final double DENSITY_TO_REORDER_BACK = 0.5;

  private final LayerParameters parameters;
  private final int inputs;
  private final int units;
  private final SparseMatMul byItem = new SparseMatMul();
  private final SparseMatMul byInput = new SparseMatMul();
  private final WeightOrder order;
  private List<ParameterUpdate.Place> reorderable = List.of();

  SparseInput(LayerParameters parameters, int inputs, int units) {
    this.parameters = parameters;
    this.inputs = inputs;
    this.units = units;
    this.order = new WeightOrder(inputs, units);
  }

  /** Lets the next passes reorder these numbers. With none, it restores the order. */
  void allowReordering(List<ParameterUpdate.Place> places) {
    reorderable = parameters.isFirstLayer() && units % WIDTH == 0 ? places : List.of();
    if (reorderable.isEmpty()) {
      order.makeByUnit();
    }
  }

  long heapNumbers(int items) {
    return fits() ? 4L * items * inputs : 0;
  }

  /** Lists have room for whole panels, however few items or inputs there are. */
  long paddingNumbers(int items) {
    return fits()
        ? 2L * items * Math.floorMod(-inputs, DEPTH) + 2L * inputs * Math.floorMod(-items, DEPTH)
        : 0;
  }

  private boolean fits() {
    return inputs <= MAX_INPUTS && units >= DEPTH;
  }

  /** Takes the input of a pass, unless skipping its zeros would not pay. */
  boolean tryLoad(Matrix input, Pass pass) {
    double mostDensity = mostDensity(pass.batchSize());
    boolean pays =
        fits()
            && mostDensity > 0
            && SparseMatMul.density(input, pass.batchSize(), inputs) < mostDensity;
    if (pays) {
      byItem.load(input, pass.batchSize(), inputs, pass.splitter());
      order.makeByInput(reorderable);
    } else {
      order.makeByUnit();
    }
    return pays;
  }

  private double mostDensity(int items) {
    double transposing = reorderable.isEmpty() ? COST_OF_WEIGHT / items : 0;
    return order.isByInput() ? DENSITY_TO_REORDER_BACK : (1 - transposing) / COST_OF_PRODUCT;
  }

  /** Computes the output, which is at least the lowest value. It needs room for whole panels. */
  void forward(float[] biases, float lowest, Matrix output, Pass pass) {
    forEachPanel(
        pass,
        (first, end) -> {
          AlignedFloats sums = Workspace.ofThread().ofPanel(pass.batchSize());
          for (int from = 0; from < inputs; from += DEPTH) {
            byItem.multiply(pass.batchSize(), from, weights(first, end - first, from), sums);
          }
          for (int item = 0; item < pass.batchSize(); item++) {
            System.arraycopy(
                sums.array, sums.origin + item * WIDTH, output.row(item), first, WIDTH);
            Elementwise.addBiases(output.row(item), biases, first, end, lowest);
          }
        });
  }

  /** The panel of some units that begins at an input. */
  private AlignedFloats weights(int unit, int count, int input) {
    Workspace workspace = Workspace.ofThread();
    int depth = Math.min(DEPTH, inputs - input);
    if (order.isByInput()) {
      return workspace.sparsePanel.copy(
          parameters.buffer().array(), unit * inputs + input * WIDTH, depth);
    }
    Matrix weights = workspace.unitsByInputs.reserve(count, depth);
    for (int row = 0; row < count; row++) {
      parameters.read((unit + row) * inputs + input, weights.row(row), 0, depth);
    }
    return workspace.sparsePanel.packTransposed(weights.whole(), count, depth);
  }

  /** Passes on the gradient of the weights, for the error of the sums. */
  void passGradient(Matrix error, Pass pass, GradientReceiver receiver) {
    byInput.loadTransposed(byItem, pass, inputs);
    forEachPanel(
        pass,
        (first, end) -> {
          AlignedFloats sums = gradientByInput(first, end - first, error, pass.batchSize());
          if (order.isByInput()) {
            receiver.accept(first * inputs, sums.array, sums.origin, WIDTH * inputs, true);
          } else {
            passByUnit(sums, first, end - first, receiver);
          }
        });
  }

  private AlignedFloats gradientByInput(int unit, int count, Matrix error, int items) {
    Workspace workspace = Workspace.ofThread();
    AlignedFloats sums = workspace.ofPanel(inputs);
    for (int from = 0; from < items; from += DEPTH) {
      int depth = Math.min(DEPTH, items - from);
      byInput.multiply(
          inputs, from, workspace.sparsePanel.pack(error.from(from, unit), depth, count), sums);
    }
    return sums;
  }

  private void passByUnit(AlignedFloats sums, int unit, int count, GradientReceiver receiver) {
    Workspace workspace = Workspace.ofThread();
    Matrix rows = workspace.inputsByUnits.reserve(inputs, WIDTH);
    for (int input = 0; input < inputs; input++) {
      System.arraycopy(sums.array, sums.origin + input * WIDTH, rows.row(input), 0, count);
    }
    Matrix gradient = workspace.unitsByInputs.transpose(rows.whole(), inputs, count);
    for (int i = 0; i < count; i++) {
      receiver.accept(parameters.offset() + (unit + i) * inputs, gradient.row(i), 0, inputs, true);
    }
  }

  /** Gives the threads the units of one panel at a time. */
  private void forEachPanel(Pass pass, Splitter.Range ofUnits) {
    pass.splitter()
        .forEachRow(
            (units - 1) / WIDTH + 1,
            8L * WIDTH * inputs,
            i -> ofUnits.compute(i * WIDTH, Math.min(units, (i + 1) * WIDTH)));
  }
}
