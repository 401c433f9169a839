package io.trainyard.simd;

import static io.trainyard.simd.Splitter.PRODUCTS_PER_COPY;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;
import java.util.Arrays;

/**
 * Multiplies its input with weights, and adds biases. The parameters are the weights of each unit,
 * and then the biases. Only a block of the weights is in the heap at a time, so the layer may be of
 * any size. Threads divide the results of each product, never a sum.
 */
final class DenseLayer implements Layer {
  /** Both are whole tiles. Blocks stay in the processor's second cache. */
  private static final int BLOCK_INPUTS = 1024;

  private static final int BLOCK_UNITS = 96;

  /** Ranges of units are whole tiles, vectors and cache lines. */
  static final int UNIT_STEP = Math.max(16, LANES);

  private final LayerParameters parameters;
  private final int inputs;
  private final int units;
  private final boolean relu;
  private final float[] biases;
  private final Matrix byUnit = new Matrix();
  private final Matrix output = new Matrix();
  private final Matrix inputError = new Matrix();
  private final MatMul packedInput = new MatMul();
  private final SparseInput sparseInput;
  private boolean skipsZeros;
  private Matrix input = new Matrix();

  DenseLayer(LayerParameters parameters, int inputs, int units, boolean relu) {
    this.parameters = parameters;
    this.inputs = inputs;
    this.units = units;
    this.relu = relu;
    this.sparseInput = new SparseInput(parameters, inputs, units);
    this.biases = new float[Matrix.roundUp(units, LANES)];
  }

  SparseInput sparseInput() {
    return sparseInput;
  }

  @Override
  public int outputSize() {
    return units;
  }

  @Override
  public int parameterCount() {
    return (inputs + 1) * units;
  }

  @Override
  public long heapFloats(int items) {
    return items * (inputs + 2L * units + BLOCK_INPUTS)
        + 2L * BLOCK_INPUTS * BLOCK_UNITS
        + sparseInput.heapNumbers(items);
  }

  @Override
  public long extraHeapFloats(int items) {
    return sparseInput.paddingNumbers(items);
  }

  /**
   * The weights are the left factor, which needs no transposing. So the product has a row for each
   * unit.
   */
  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    int items = pass.batchSize();
    parameters.read(inputs * units, biases, 0, units);
    output.reserve(items, Matrix.roundUp(units, SparsePanel.WIDTH));
    skipsZeros = sparseInput.tryLoad(in, pass);
    if (skipsZeros) {
      sparseInput.forward(biases, lowest(), output, pass);
      return output;
    }
    byUnit.reserve(units, items);
    for (int from = 0; from < inputs; from += BLOCK_INPUTS) {
      Columns columns = columnsFrom(from);
      packedInput.packTransposed(in.from(0, from), items, columns.count, pass.splitter());
      splitUnits(
          pass,
          (long) columns.count * (1 + items / PRODUCTS_PER_COPY),
          (first, end) -> addSums(first, end, columns, items));
    }
    return output;
  }

  private void addSums(int first, int end, Columns columns, int items) {
    for (int unit = first; unit < end; unit += BLOCK_UNITS) {
      int count = Math.min(BLOCK_UNITS, end - unit);
      packedInput.multiply(
          weightsFrom(unit * inputs + columns.first),
          count,
          byUnit.from(unit, 0),
          columns.first > 0);
      if (columns.first + columns.count == inputs) {
        finishUnits(unit, count, items);
      }
    }
  }

  private void finishUnits(int first, int count, int items) {
    for (int unit = first; unit < first + count; unit++) {
      Elementwise.addBias(byUnit.row(unit), items, biases[unit], lowest());
    }
    output.from(0, first).putTransposed(byUnit.from(first, 0), count, items);
  }

  private float lowest() {
    return relu ? 0 : Float.NEGATIVE_INFINITY;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    int items = pass.batchSize();
    Arrays.fill(biases, 0);
    splitUnits(pass, 6L * items, (first, end) -> takeError(error, first, end, pass));
    gradient.accept(parameters.offset() + inputs * units, biases, 0, units, false);
    inputError.reserve(parameters.isFirstLayer() ? 0 : items, inputs);
    if (!parameters.isFirstLayer()) {
      long cost = (long) units * (2 + items / PRODUCTS_PER_COPY);
      pass.splitter()
          .split(inputs, GemmTile.WIDTH, cost, (first, end) -> passError(error, first, end, items));
    }
    if (skipsZeros) {
      sparseInput.passGradient(error, pass, gradient);
    } else {
      passGradient(pass, gradient);
    }
    return inputError;
  }

  private void passGradient(Pass pass, GradientReceiver gradient) {
    for (int from = 0; from < inputs; from += BLOCK_INPUTS) {
      Columns columns = columnsFrom(from);
      packedInput.pack(
          pass.select(input).from(0, from), pass.batchSize(), columns.count, pass.splitter());
      splitUnits(
          pass,
          (long) columns.count * (4 + pass.batchSize() / PRODUCTS_PER_COPY),
          (first, end) -> passGradient(first, end, columns, gradient));
    }
  }

  /** Computes the error of the sums of some units, and the gradient of their biases. */
  private void takeError(Matrix error, int first, int end, Pass pass) {
    int items = pass.batchSize();
    for (int item = 0; item < items; item++) {
      if (relu) {
        Elementwise.reluError(output.row(pass.forwardRow(item)), error.row(item), first, end);
      }
      Elementwise.add(error.row(item), biases, first, end);
    }
    if (!skipsZeros) {
      byUnit.from(first, 0).putTransposed(error.from(0, first), items, end - first);
    }
  }

  /** Computes the error of some inputs. */
  private void passError(Matrix error, int first, int end, int items) {
    MatMul weights = Workspace.ofThread().panels;
    for (int from = first; from < end; from += BLOCK_INPUTS) {
      Columns columns = new Columns(from, Math.min(BLOCK_INPUTS, end - from));
      for (int unit = 0; unit < units; unit += BLOCK_UNITS) {
        int count = Math.min(BLOCK_UNITS, units - unit);
        weights.pack(readWeights(unit, count, columns), count, columns.count, Splitter.NONE);
        weights.multiply(error.from(0, unit), items, inputError.from(0, from), unit > 0);
      }
    }
  }

  private void passGradient(int first, int end, Columns columns, GradientReceiver gradient) {
    for (int unit = first; unit < end; unit += BLOCK_UNITS) {
      int count = Math.min(BLOCK_UNITS, end - unit);
      Matrix block = Workspace.ofThread().block.reserve(count, columns.count);
      packedInput.multiply(byUnit.from(unit, 0), count, block.whole(), false);
      for (int row = 0; row < count; row++) {
        int weight = parameters.offset() + (unit + row) * inputs + columns.first;
        gradient.accept(weight, block.row(row), 0, columns.count, true);
      }
    }
  }

  private LeftOperand weightsFrom(int weight) {
    return (firstRow, rows, firstColumn, columns, packed) -> {
      for (int row = 0; row < rows; row++) {
        parameters.read(
            weight + (firstRow + row) * inputs + firstColumn,
            packed,
            row * GemmTile.DEPTH,
            columns);
      }
    };
  }

  private Matrix.Block readWeights(int unit, int count, Columns columns) {
    Matrix block = Workspace.ofThread().block.reserve(count, columns.count);
    for (int row = 0; row < count; row++) {
      parameters.read((unit + row) * inputs + columns.first, block.row(row), 0, columns.count);
    }
    return block.whole();
  }

  private void splitUnits(Pass pass, long costEach, Splitter.Range range) {
    pass.splitter().split(units, UNIT_STEP, costEach, range);
  }

  private Columns columnsFrom(int from) {
    return new Columns(from, Math.min(BLOCK_INPUTS, inputs - from));
  }

  /** Consecutive inputs. */
  private record Columns(int first, int count) {}
}
