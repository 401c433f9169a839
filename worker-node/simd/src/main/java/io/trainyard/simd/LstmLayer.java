package io.trainyard.simd;

import io.trainyard.simd.tile.GemmTile;
import java.util.ArrayList;
import java.util.List;

/**
 * An LSTM without peepholes, whose hidden state and cell state start at zero. The input has the
 * shape (batch, inputSize, sequenceLength). The output is (batch, hiddenSize, sequenceLength), or
 * (batch, hiddenSize) if only the last step is wanted. Each time step t computes:
 *
 * <pre>
 * stacked      = [hidden, input[t], 1]
 * gates        = stacked weightᵀ            (LstmWeights)
 * cell, hidden = lstmCell(gates, cell)      (LstmCell)
 * </pre>
 *
 * <p>Each thread takes some items through all steps, and back through time. The gradient of the
 * weight follows when the gradients of all gates are known.
 */
final class LstmLayer implements Layer {
  /** Threads get multiples of this many items. With fewer, a core would wait for the weights. */
  private static final int ITEM_STEP = 2 * GemmTile.HEIGHT;

  private final LayerParameters parameters;
  private final Shape shape;
  private final LstmWeights weights;

  /** The activations of each step, for the backward pass. Inference reuses the first entry. */
  private final List<Step> history = new ArrayList<>();

  private final Matrix hidden = new Matrix();
  private final Matrix output = new Matrix();

  /** The gradient of [hidden, input[t]]. Its first columns are gradHidden for the step before. */
  private final Matrix gradStacked = new Matrix();

  private final Matrix gradCell = new Matrix();
  private final Matrix gradInput = new Matrix();
  private final float[] zeros;

  record Shape(int inputSize, int sequenceLength, int hiddenSize, boolean lastStepOnly) {}

  /**
   * The activations of one time step, with a row for each item. After the backward pass, {@code
   * gates} holds the gradient of the pre-activations.
   */
  record Step(Matrix stacked, Matrix gates, Matrix cell) {

    Step select(Pass pass) {
      return new Step(pass.select(stacked), pass.select(gates), pass.select(cell));
    }
  }

  LstmLayer(LayerParameters parameters, Shape shape) {
    this.parameters = parameters;
    this.shape = shape;
    int gateStride = new LstmCell(shape.hiddenSize).gateStride();
    this.weights = new LstmWeights(parameters, shape.inputSize, shape.hiddenSize, gateStride);
    this.zeros = new float[gateStride];
  }

  @Override
  public int outputSize() {
    return shape.lastStepOnly ? shape.hiddenSize : shape.hiddenSize * shape.sequenceLength;
  }

  @Override
  public int parameterCount() {
    return LstmCell.GATES * shape.hiddenSize * weights.stackedSize();
  }

  @Override
  public long heapFloats(int batchSize) {
    // An item has three rows in each step, and each row has padding and the header of an array.
    long floatsPerStep =
        2L * weights.stackedSize() + weights.gatesSize() + shape.hiddenSize + 3 * 40;
    return batchSize * floatsPerStep * (shape.sequenceLength + 2) + 4L * parameterCount();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    int batchSize = pass.batchSize();
    weights.packForForward(pass.splitter());
    hidden.clear(batchSize, shape.hiddenSize);
    output.reserve(batchSize, outputSize());
    reserveHistory(pass);
    splitItems(pass, (from, to) -> forwardItems(input, from, to, pass));
    return shape.lastStepOnly ? hidden : output;
  }

  private void forwardItems(Matrix input, int from, int to, Pass pass) {
    LstmCell lstmCell = new LstmCell(shape.hiddenSize);
    for (int t = 0; t < shape.sequenceLength; t++) {
      Step step = history.get(pass.training() ? t : 0);
      for (int item = from; item < to; item++) {
        stack(hidden.row(item), input.row(item), t, step.stacked.row(item));
      }
      weights.forward(step.stacked.from(from, 0), to - from, step.gates.from(from, 0));
      for (int item = from; item < to; item++) {
        lstmCell.forward(
            step.gates.row(item),
            previousCell(t, item, pass),
            step.cell.row(item),
            hidden.row(item));
        if (!shape.lastStepOnly) {
          putStep(hidden.row(item), 0, shape.hiddenSize, output.row(item), t);
        }
      }
    }
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    int batchSize = pass.batchSize();
    weights.packForBackward(pass.splitter());
    gradStacked.clear(batchSize, weights.stackedSize());
    gradCell.clear(batchSize, shape.hiddenSize);
    gradInput.reserve(
        parameters.isFirstLayer() ? 0 : batchSize, shape.inputSize * shape.sequenceLength);
    List<Step> steps = history.stream().map(step -> step.select(pass)).toList();
    splitItems(pass, (from, to) -> backwardItems(gradOutput, steps, from, to, pass));
    weights.weightBackward(steps, pass, receiver);
    return gradInput;
  }

  private void backwardItems(Matrix gradOutput, List<Step> steps, int from, int to, Pass pass) {
    LstmCell lstmCell = new LstmCell(shape.hiddenSize);
    for (int t = shape.sequenceLength - 1; t >= 0; t--) {
      Step step = steps.get(t);
      for (int item = from; item < to; item++) {
        addGradOutput(gradOutput.row(item), t, gradStacked.row(item));
        lstmCell.backward(
            step.gates.row(item),
            previousCell(t, item, pass),
            step.cell.row(item),
            gradStacked.row(item),
            gradCell.row(item));
      }
      if (t > 0 || !parameters.isFirstLayer()) {
        weights.backward(step.gates.from(from, 0), to - from, gradStacked.from(from, 0));
      }
      for (int item = from; !parameters.isFirstLayer() && item < to; item++) {
        putStep(gradStacked.row(item), shape.hiddenSize, shape.inputSize, gradInput.row(item), t);
      }
    }
  }

  private void splitItems(Pass pass, Splitter.Range range) {
    long cost = (long) shape.sequenceLength * parameterCount() / Splitter.PRODUCTS_PER_COPY;
    pass.splitter().split(pass.batchSize(), ITEM_STEP, cost, range);
  }

  private void reserveHistory(Pass pass) {
    for (int t = 0; t < (pass.training() ? shape.sequenceLength : 1); t++) {
      if (t == history.size()) {
        history.add(new Step(new Matrix(), new Matrix(), new Matrix()));
      }
      Step step = history.get(t);
      step.stacked.reserve(pass.batchSize(), weights.stackedSize());
      step.gates.reserve(pass.batchSize(), weights.gatesSize());
      step.cell.reserve(pass.batchSize(), shape.hiddenSize);
    }
  }

  private float[] previousCell(int t, int item, Pass pass) {
    return t == 0
        ? zeros
        : history.get(pass.training() ? t - 1 : 0).cell.row(pass.forwardRow(item));
  }

  private void stack(float[] previousHidden, float[] sequence, int t, float[] stacked) {
    System.arraycopy(previousHidden, 0, stacked, 0, shape.hiddenSize);
    for (int i = 0; i < shape.inputSize; i++) {
      stacked[shape.hiddenSize + i] = sequence[i * shape.sequenceLength + t];
    }
    stacked[shape.hiddenSize + shape.inputSize] = 1;
  }

  /** Writes step t of a sequence of shape (length, sequenceLength). */
  private void putStep(float[] features, int from, int length, float[] sequence, int t) {
    for (int i = 0; i < length; i++) {
      sequence[i * shape.sequenceLength + t] = features[from + i];
    }
  }

  /** Adds the gradient that the next layer has for the hidden state of step t, if there is one. */
  private void addGradOutput(float[] gradOutput, int t, float[] gradHidden) {
    if (!shape.lastStepOnly || t == shape.sequenceLength - 1) {
      int stride = shape.lastStepOnly ? 1 : shape.sequenceLength;
      int first = shape.lastStepOnly ? 0 : t;
      for (int i = 0; i < shape.hiddenSize; i++) {
        gradHidden[i] += gradOutput[first + i * stride];
      }
    }
  }
}
