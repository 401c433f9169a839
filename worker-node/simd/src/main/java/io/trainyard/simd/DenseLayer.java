package io.trainyard.simd;

import static io.trainyard.simd.Splitter.PRODUCTS_PER_COPY;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;
import java.util.Arrays;

/**
 * A fully connected (linear) layer with an optional ReLU. The parameters are the weight, followed
 * by the bias.
 *
 * <pre>
 * input (batch, inputSize)   weight (outputSize, inputSize)   output (batch, outputSize)
 *
 * output     = relu(input weightᵀ + bias)
 * g          = gradOutput, with zeros where the ReLU gave zero
 * gradBias   = the sum of the rows of g
 * gradInput  = g weight
 * gradWeight = gᵀ input
 * </pre>
 *
 * <p>The parameters may be outside the heap. The layer copies only a block of the weight at a time,
 * so it may be of any size. Threads compute different elements of a product and never share a sum,
 * so their number changes no bit.
 */
public final class DenseLayer implements Layer {
  // A block of the weight has this size. It consists of whole tiles and fits into the L2 cache.
  private static final int BLOCK_INPUTS = 1024;

  private static final int BLOCK_UNITS = 96;

  /** Threads get multiples of this many units, which are whole tiles, vectors and cache lines. */
  static final int UNIT_STEP = Math.max(16, LANES);

  private final LayerParameters parameters;
  private final int inputSize;
  private final int outputSize;
  private final boolean relu;
  private final float[] bias;
  private final float[] gradBias;

  /** Holds outputᵀ in the forward pass and gᵀ in the backward pass, as (outputSize, batch). */
  private final Matrix unitMajor = new Matrix();

  private final Matrix output = new Matrix();
  private final Matrix gradInput = new Matrix();
  private final MatMul inputMatMul = new MatMul();
  private final SparseInput sparseInput;
  private boolean inputIsSparse;
  private Matrix input = new Matrix();

  public DenseLayer(LayerParameters parameters, int inputSize, int outputSize, boolean relu) {
    this.parameters = parameters;
    this.inputSize = inputSize;
    this.outputSize = outputSize;
    this.relu = relu;
    this.sparseInput = new SparseInput(parameters, inputSize, outputSize);
    this.bias = new float[Matrix.roundUp(outputSize, LANES)];
    this.gradBias = new float[bias.length];
  }

  SparseInput sparseInput() {
    return sparseInput;
  }

  @Override
  public int outputSize() {
    return outputSize;
  }

  @Override
  public int parameterCount() {
    return (inputSize + 1) * outputSize;
  }

  @Override
  public long heapFloats(int batchSize) {
    return batchSize * (inputSize + 2L * outputSize + BLOCK_INPUTS)
        + 2L * BLOCK_INPUTS * BLOCK_UNITS
        + sparseInput.heapFloats(batchSize);
  }

  @Override
  public long extraHeapFloats(int batchSize) {
    return sparseInput.paddingFloats(batchSize);
  }

  /** Computes {@code outputᵀ = weight inputᵀ}, because the weight then needs no transposing. */
  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    int batchSize = pass.batchSize();
    parameters.read(inputSize * outputSize, bias, 0, outputSize);
    output.reserve(batchSize, Matrix.roundUp(outputSize, SparsePanel.WIDTH));
    inputIsSparse = sparseInput.tryLoad(in, pass);
    if (inputIsSparse) {
      sparseInput.forward(bias, floor(), output, pass);
      return output;
    }
    unitMajor.reserve(outputSize, batchSize);
    for (int from = 0; from < inputSize; from += BLOCK_INPUTS) {
      InputRange inputs = inputsFrom(from);
      inputMatMul.packTransposed(in.from(0, from), batchSize, inputs.count, pass.splitter());
      splitUnits(
          pass,
          (long) inputs.count * (1 + batchSize / PRODUCTS_PER_COPY),
          (first, end) -> forwardUnits(first, end, inputs, batchSize));
    }
    return output;
  }

  private void forwardUnits(int first, int end, InputRange inputs, int batchSize) {
    for (int unit = first; unit < end; unit += BLOCK_UNITS) {
      int count = Math.min(BLOCK_UNITS, end - unit);
      inputMatMul.multiply(
          weightsFrom(unit * inputSize + inputs.first),
          count,
          unitMajor.from(unit, 0),
          inputs.first > 0);
      if (inputs.first + inputs.count == inputSize) {
        addBiasAndActivate(unit, count, batchSize);
      }
    }
  }

  private void addBiasAndActivate(int first, int count, int batchSize) {
    for (int unit = first; unit < first + count; unit++) {
      Relu.forwardUnit(unitMajor.row(unit), batchSize, bias[unit], floor());
    }
    output.from(0, first).putTransposed(unitMajor.from(first, 0), count, batchSize);
  }

  private float floor() {
    return relu ? 0 : Float.NEGATIVE_INFINITY;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    int batchSize = pass.batchSize();
    Arrays.fill(gradBias, 0);
    splitUnits(
        pass, 6L * batchSize, (first, end) -> reluAndBiasBackward(gradOutput, first, end, pass));
    receiver.accept(parameters.offset() + inputSize * outputSize, gradBias, 0, outputSize, false);
    gradInput.reserve(parameters.isFirstLayer() ? 0 : batchSize, inputSize);
    if (!parameters.isFirstLayer()) {
      long cost = (long) outputSize * (2 + batchSize / PRODUCTS_PER_COPY);
      pass.splitter()
          .split(
              inputSize,
              GemmTile.WIDTH,
              cost,
              (first, end) -> inputBackward(gradOutput, first, end, batchSize));
    }
    if (inputIsSparse) {
      sparseInput.weightBackward(gradOutput, pass, receiver);
    } else {
      weightBackward(pass, receiver);
    }
    return gradInput;
  }

  private void weightBackward(Pass pass, GradientReceiver receiver) {
    for (int from = 0; from < inputSize; from += BLOCK_INPUTS) {
      InputRange inputs = inputsFrom(from);
      inputMatMul.pack(
          pass.select(input).from(0, from), pass.batchSize(), inputs.count, pass.splitter());
      splitUnits(
          pass,
          (long) inputs.count * (4 + pass.batchSize() / PRODUCTS_PER_COPY),
          (first, end) -> weightBackward(first, end, inputs, receiver));
    }
  }

  /** Turns gradOutput into g for a range of units, and computes their gradBias. */
  private void reluAndBiasBackward(Matrix gradOutput, int first, int end, Pass pass) {
    int batchSize = pass.batchSize();
    for (int item = 0; item < batchSize; item++) {
      if (relu) {
        Relu.backward(output.row(pass.forwardRow(item)), gradOutput.row(item), first, end);
      }
      Elementwise.add(gradOutput.row(item), gradBias, first, end);
    }
    if (!inputIsSparse) {
      unitMajor.from(first, 0).putTransposed(gradOutput.from(0, first), batchSize, end - first);
    }
  }

  /** Computes a range of the columns of gradInput. */
  private void inputBackward(Matrix gradOutput, int first, int end, int batchSize) {
    MatMul weightMatMul = Workspace.current().matMul;
    for (int from = first; from < end; from += BLOCK_INPUTS) {
      InputRange inputs = new InputRange(from, Math.min(BLOCK_INPUTS, end - from));
      for (int unit = 0; unit < outputSize; unit += BLOCK_UNITS) {
        int count = Math.min(BLOCK_UNITS, outputSize - unit);
        weightMatMul.pack(readWeights(unit, count, inputs), count, inputs.count, Splitter.NONE);
        weightMatMul.multiply(
            gradOutput.from(0, unit), batchSize, gradInput.from(0, from), unit > 0);
      }
    }
  }

  private void weightBackward(int first, int end, InputRange inputs, GradientReceiver receiver) {
    for (int unit = first; unit < end; unit += BLOCK_UNITS) {
      int count = Math.min(BLOCK_UNITS, end - unit);
      Matrix gradWeight = Workspace.current().block.reserve(count, inputs.count);
      inputMatMul.multiply(unitMajor.from(unit, 0), count, gradWeight.whole(), false);
      for (int row = 0; row < count; row++) {
        int offset = parameters.offset() + (unit + row) * inputSize + inputs.first;
        receiver.accept(offset, gradWeight.row(row), 0, inputs.count, true);
      }
    }
  }

  private LeftOperand weightsFrom(int offset) {
    return (firstRow, rows, firstColumn, columns, packed) -> {
      for (int row = 0; row < rows; row++) {
        parameters.read(
            offset + (firstRow + row) * inputSize + firstColumn,
            packed,
            row * GemmTile.DEPTH,
            columns);
      }
    };
  }

  private Matrix.Block readWeights(int unit, int count, InputRange inputs) {
    Matrix block = Workspace.current().block.reserve(count, inputs.count);
    for (int row = 0; row < count; row++) {
      parameters.read((unit + row) * inputSize + inputs.first, block.row(row), 0, inputs.count);
    }
    return block.whole();
  }

  private void splitUnits(Pass pass, long costEach, Splitter.Range range) {
    pass.splitter().split(outputSize, UNIT_STEP, costEach, range);
  }

  private InputRange inputsFrom(int from) {
    return new InputRange(from, Math.min(BLOCK_INPUTS, inputSize - from));
  }

  private record InputRange(int first, int count) {}
}
