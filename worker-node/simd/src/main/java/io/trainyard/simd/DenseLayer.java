package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.LANES;

import java.util.Arrays;

/**
 * Multiplies its input with weights, and adds biases. The parameters are the weights of each unit,
 * and then the biases. Only a block of the weights is in the heap at a time, so the layer may be of
 * any size.
 */
final class DenseLayer implements Layer {
  /** Both are whole tiles. Blocks stay in the processor's second cache. */
  private static final int BLOCK_INPUTS = 1024;

  private static final int BLOCK_UNITS = 96;

  private final LayerParameters parameters;
  private final int inputs;
  private final int units;
  private final boolean relu;
  private final float[] biases;
  private final Matrix block = new Matrix();
  private final Matrix byUnit = new Matrix();
  private final Matrix output = new Matrix();
  private final Matrix inputError = new Matrix();
  private final Panels packedInput = new Panels();
  private final Panels packedWeights = new Panels();
  private Matrix input = new Matrix();

  DenseLayer(LayerParameters parameters, int inputs, int units, boolean relu) {
    this.parameters = parameters;
    this.inputs = inputs;
    this.units = units;
    this.relu = relu;
    this.biases = new float[Matrix.roundUp(units, LANES)];
  }

  @Override
  public int outputs() {
    return units;
  }

  @Override
  public int parameters() {
    return (inputs + 1) * units;
  }

  @Override
  public long heapNumbers(int items) {
    return items * (inputs + 2L * units + BLOCK_INPUTS) + 2L * BLOCK_INPUTS * BLOCK_UNITS;
  }

  /**
   * The weights are the left factor, which needs no packing. So the product has a row for each
   * unit.
   */
  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    int items = pass.items();
    parameters.read(inputs * units, biases, 0, units);
    byUnit.reserve(units, items);
    for (int from = 0; from < inputs; from += BLOCK_INPUTS) {
      packedInput.packTransposed(in.from(0, from), items, inputsFrom(from));
      for (int unit = 0; unit < units; unit += BLOCK_UNITS) {
        packedInput.multiply(
            readWeights(unit, from), unitsFrom(unit), byUnit.from(unit, 0), from > 0);
      }
    }
    output.transpose(byUnit.whole(), units, items);
    for (int item = 0; item < items; item++) {
      Elementwise.add(biases, output.row(item), units);
      if (relu) {
        Elementwise.relu(output.row(item), units);
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    int items = pass.items();
    Arrays.fill(biases, 0);
    for (int item = 0; item < items; item++) {
      if (relu) {
        Elementwise.reluError(output.row(item), error.row(item), units);
      }
      Elementwise.add(error.row(item), biases, units);
    }
    gradient.accept(parameters.first() + inputs * units, biases, 0, units, false);
    byUnit.transpose(error.whole(), items, units);
    inputError.reserve(parameters.ofFirstLayer() ? 0 : items, inputs);
    for (int from = 0; from < inputs; from += BLOCK_INPUTS) {
      packedInput.pack(input.from(0, from), items, inputsFrom(from));
      for (int unit = 0; unit < units; unit += BLOCK_UNITS) {
        addInputError(error, items, unit, from);
        passGradient(unit, from, gradient);
      }
    }
    return inputError;
  }

  private void addInputError(Matrix error, int items, int unit, int from) {
    if (!parameters.ofFirstLayer()) {
      packedWeights.pack(readWeights(unit, from), unitsFrom(unit), inputsFrom(from));
      packedWeights.multiply(error.from(0, unit), items, inputError.from(0, from), unit > 0);
    }
  }

  private void passGradient(int unit, int from, GradientReceiver gradient) {
    block.reserve(unitsFrom(unit), inputsFrom(from));
    packedInput.multiply(byUnit.from(unit, 0), unitsFrom(unit), block.whole(), false);
    for (int row = 0; row < unitsFrom(unit); row++) {
      int first = parameters.first() + (unit + row) * inputs + from;
      gradient.accept(first, block.row(row), 0, inputsFrom(from), true);
    }
  }

  private Matrix.Block readWeights(int unit, int from) {
    block.reserve(unitsFrom(unit), inputsFrom(from));
    for (int row = 0; row < unitsFrom(unit); row++) {
      parameters.read((unit + row) * inputs + from, block.row(row), 0, inputsFrom(from));
    }
    return block.whole();
  }

  private int inputsFrom(int from) {
    return Math.min(BLOCK_INPUTS, inputs - from);
  }

  private int unitsFrom(int unit) {
    return Math.min(BLOCK_UNITS, units - unit);
  }
}
