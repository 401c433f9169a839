package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.DEPTH;
import static io.trainyard.simd.SparsePanel.WIDTH;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Layer.Pass;
import io.trainyard.simd.tile.GemmTile;
import java.util.List;

/**
 * Computes the output and gradWeight of a {@link DenseLayer} whose input is mostly zero, as with
 * drawings, word counts and one-hot categories. The formulas and the bits are those of the dense
 * case.
 *
 * <p>Both products need the weight as (inputSize, outputSize), which is <em>input-major</em>. So it
 * is transposed in each pass, unless {@link WeightOrder} keeps it in that order.
 */
final class SparseInput {
  /** The lists of non-zero values of a wider input would take too much heap. */
  private static final int MAX_INPUTS = 4096;

  /**
   * A multiplication takes this many times as long as in a {@link GemmTile}, as it loads a weight.
   */
  private static final double MULTIPLY_COST = 3;

  /** Transposing a weight takes as long as this many multiplications in a tile. */
  private static final double TRANSPOSE_COST = 2 * LANES;

  /**
   * Input-major weights stay so up to this density. It is higher than the density at which they
   * become so, because changing the order with every batch would be slow.
   */
  private static final double DENSITY_TO_REORDER_BACK = 0.5;

  private final LayerParameters parameters;
  private final int inputSize;
  private final int outputSize;

  /** The non-zero values of the input, as (batch, inputSize). */
  private final SparseMatMul byItem = new SparseMatMul();

  /** The transpose of {@link #byItem}, for gradWeight. */
  private final SparseMatMul byInput = new SparseMatMul();

  private final WeightOrder order;
  private List<ParameterUpdate.Region> reorderable = List.of();

  SparseInput(LayerParameters parameters, int inputSize, int outputSize) {
    this.parameters = parameters;
    this.inputSize = inputSize;
    this.outputSize = outputSize;
    this.order = new WeightOrder(inputSize, outputSize);
  }

  /** Lets the next passes reorder these regions. An empty list restores the usual order. */
  void allowReordering(List<ParameterUpdate.Region> regions) {
    reorderable = parameters.isFirstLayer() && outputSize % WIDTH == 0 ? regions : List.of();
    if (reorderable.isEmpty()) {
      order.toUnitMajor();
    }
  }

  long heapFloats(int batchSize) {
    return fits() ? 4L * batchSize * inputSize : 0;
  }

  /** Returns the padding of the lists, which always have room for whole panels. */
  long paddingFloats(int batchSize) {
    return fits()
        ? 2L * batchSize * Math.floorMod(-inputSize, DEPTH)
            + 2L * inputSize * Math.floorMod(-batchSize, DEPTH)
        : 0;
  }

  private boolean fits() {
    return inputSize <= MAX_INPUTS && outputSize >= DEPTH;
  }

  /** Loads the input of a pass, or returns false if skipping its zeros would not save time. */
  boolean tryLoad(Matrix input, Pass pass) {
    double maxDensity = maxDensity(pass.batchSize());
    boolean pays =
        fits()
            && maxDensity > 0
            && SparseMatMul.density(input, pass.batchSize(), inputSize) < maxDensity;
    if (pays) {
      byItem.load(input, pass.batchSize(), inputSize, pass.splitter());
      order.toInputMajor(reorderable);
    } else {
      order.toUnitMajor();
    }
    return pays;
  }

  private double maxDensity(int batchSize) {
    double transposing = reorderable.isEmpty() ? TRANSPOSE_COST / batchSize : 0;
    return order.isInputMajor() ? DENSITY_TO_REORDER_BACK : (1 - transposing) / MULTIPLY_COST;
  }

  /** Computes {@code output = max(floor, input weightᵀ + bias)}. The output needs whole panels. */
  void forward(float[] bias, float floor, Matrix output, Pass pass) {
    forEachPanel(
        pass,
        (first, end) -> {
          AlignedFloats sums = Workspace.current().panelSums(pass.batchSize());
          for (int from = 0; from < inputSize; from += DEPTH) {
            byItem.multiply(pass.batchSize(), from, weightPanel(first, end - first, from), sums);
          }
          for (int item = 0; item < pass.batchSize(); item++) {
            System.arraycopy(
                sums.array, sums.origin + item * WIDTH, output.row(item), first, WIDTH);
            Relu.forwardItem(output.row(item), bias, first, end, floor);
          }
        });
  }

  /** Returns the input-major panel of the weight that begins at this unit and this input. */
  private AlignedFloats weightPanel(int unit, int count, int input) {
    Workspace workspace = Workspace.current();
    int depth = Math.min(DEPTH, inputSize - input);
    if (order.isInputMajor()) {
      return workspace.sparsePanel.copy(
          parameters.buffer().array(), unit * inputSize + input * WIDTH, depth);
    }
    Matrix weights = workspace.unitsByInputs.reserve(count, depth);
    for (int row = 0; row < count; row++) {
      parameters.read((unit + row) * inputSize + input, weights.row(row), 0, depth);
    }
    return workspace.sparsePanel.packTransposed(weights.whole(), count, depth);
  }

  /** Hands over {@code gradWeight = gᵀ input}. The caller has turned gradOutput into g. */
  void weightBackward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    byInput.loadTransposed(byItem, pass, inputSize);
    forEachPanel(
        pass,
        (first, end) -> {
          AlignedFloats sums = gradWeightPanel(first, end - first, gradOutput, pass.batchSize());
          if (order.isInputMajor()) {
            receiver.accept(first * inputSize, sums.array, sums.origin, WIDTH * inputSize, true);
          } else {
            emitUnitMajor(sums, first, end - first, receiver);
          }
        });
  }

  private AlignedFloats gradWeightPanel(int unit, int count, Matrix gradOutput, int batchSize) {
    Workspace workspace = Workspace.current();
    AlignedFloats sums = workspace.panelSums(inputSize);
    for (int from = 0; from < batchSize; from += DEPTH) {
      int depth = Math.min(DEPTH, batchSize - from);
      byInput.multiply(
          inputSize,
          from,
          workspace.sparsePanel.pack(gradOutput.from(from, unit), depth, count),
          sums);
    }
    return sums;
  }

  private void emitUnitMajor(AlignedFloats sums, int unit, int count, GradientReceiver receiver) {
    Workspace workspace = Workspace.current();
    Matrix rows = workspace.inputsByUnits.reserve(inputSize, WIDTH);
    for (int input = 0; input < inputSize; input++) {
      System.arraycopy(sums.array, sums.origin + input * WIDTH, rows.row(input), 0, count);
    }
    Matrix gradient = workspace.unitsByInputs.transpose(rows.whole(), inputSize, count);
    for (int i = 0; i < count; i++) {
      receiver.accept(
          parameters.offset() + (unit + i) * inputSize, gradient.row(i), 0, inputSize, true);
    }
  }

  /** Gives each thread the units of one panel at a time. */
  private void forEachPanel(Pass pass, Splitter.Range unitRange) {
    pass.splitter()
        .forEachRow(
            (outputSize - 1) / WIDTH + 1,
            8L * WIDTH * inputSize,
            i -> unitRange.compute(i * WIDTH, Math.min(outputSize, (i + 1) * WIDTH)));
  }
}
