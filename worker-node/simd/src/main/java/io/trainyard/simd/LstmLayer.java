package io.trainyard.simd;

import io.trainyard.simd.tile.GemmTile;
import java.util.ArrayList;
import java.util.List;

/**
 * An LSTM without peepholes. The numbers of a sequence are ordered by feature, then by step. Each
 * thread takes some items through all steps; the gradient follows when all errors are known.
 */
final class LstmLayer implements Layer {
  /** With fewer items, a core waits for the weights. */
  private static final int ITEM_STEP = 2 * GemmTile.HEIGHT;

  private final LayerParameters parameters;
  private final Shape shape;
  private final LstmWeights weights;

  /** What the backward pass needs of each step. A prediction uses the first one for all steps. */
  private final List<Step> history = new ArrayList<>();

  private final Matrix latest = new Matrix();
  private final Matrix output = new Matrix();
  private final Matrix sourceErrors = new Matrix();
  private final Matrix stateErrors = new Matrix();
  private final Matrix inputError = new Matrix();
  private final float[] zeros;

  /**
   * @param lastOnly whether the output is that of the last step instead of a sequence
   */
  record Shape(int inputs, int steps, int units, boolean lastOnly) {}

  /** After the backward pass, the gates hold the errors of their sums. */
  record Step(Matrix sources, Matrix gates, Matrix state) {

    Step of(Pass pass) {
      return new Step(pass.select(sources), pass.select(gates), pass.select(state));
    }
  }

  LstmLayer(LayerParameters parameters, Shape shape) {
    this.parameters = parameters;
    this.shape = shape;
    int width = new LstmCell(shape.units).width();
    this.weights = new LstmWeights(parameters, shape.inputs, shape.units, width);
    this.zeros = new float[width];
  }

  @Override
  public int outputSize() {
    return shape.lastOnly ? shape.units : shape.units * shape.steps;
  }

  @Override
  public int parameterCount() {
    return LstmCell.GATES * shape.units * weights.sources();
  }

  @Override
  public long heapFloats(int items) {
    // Each of the three rows of a step and item is padded, and has the header of an array.
    long ofStep = 2L * weights.sources() + weights.sums() + shape.units + 3 * 40;
    return items * ofStep * (shape.steps + 2) + 4L * parameterCount();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    int items = pass.batchSize();
    weights.startForward(pass.splitter());
    latest.clear(items, shape.units);
    output.reserve(items, outputSize());
    reserveHistory(pass);
    splitItems(pass, (from, to) -> goForward(input, from, to, pass));
    return shape.lastOnly ? latest : output;
  }

  private void goForward(Matrix input, int from, int to, Pass pass) {
    LstmCell cell = new LstmCell(shape.units);
    for (int t = 0; t < shape.steps; t++) {
      Step step = history.get(pass.training() ? t : 0);
      for (int item = from; item < to; item++) {
        gatherSources(latest.row(item), input.row(item), t, step.sources.row(item));
      }
      weights.computeSums(step.sources.from(from, 0), to - from, step.gates.from(from, 0));
      for (int item = from; item < to; item++) {
        cell.forward(
            step.gates.row(item),
            stateBefore(t, item, pass),
            step.state.row(item),
            latest.row(item));
        if (!shape.lastOnly) {
          scatter(latest.row(item), 0, shape.units, output.row(item), t);
        }
      }
    }
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    int items = pass.batchSize();
    weights.startBackward(pass.splitter());
    sourceErrors.clear(items, weights.sources());
    stateErrors.clear(items, shape.units);
    inputError.reserve(parameters.isFirstLayer() ? 0 : items, shape.inputs * shape.steps);
    List<Step> steps = history.stream().map(step -> step.of(pass)).toList();
    splitItems(pass, (from, to) -> goBack(error, steps, from, to, pass));
    weights.passGradient(steps, pass, gradient);
    return inputError;
  }

  private void goBack(Matrix error, List<Step> steps, int from, int to, Pass pass) {
    LstmCell cell = new LstmCell(shape.units);
    for (int t = shape.steps - 1; t >= 0; t--) {
      Step step = steps.get(t);
      for (int item = from; item < to; item++) {
        addOutputError(error.row(item), t, sourceErrors.row(item));
        cell.backward(
            step.gates.row(item),
            stateBefore(t, item, pass),
            step.state.row(item),
            sourceErrors.row(item),
            stateErrors.row(item));
      }
      if (t > 0 || !parameters.isFirstLayer()) {
        weights.computeErrors(step.gates.from(from, 0), to - from, sourceErrors.from(from, 0));
      }
      for (int item = from; !parameters.isFirstLayer() && item < to; item++) {
        scatter(sourceErrors.row(item), shape.units, shape.inputs, inputError.row(item), t);
      }
    }
  }

  private void splitItems(Pass pass, Splitter.Range range) {
    long cost = (long) shape.steps * parameterCount() / Splitter.PRODUCTS_PER_COPY;
    pass.splitter().split(pass.batchSize(), ITEM_STEP, cost, range);
  }

  private void reserveHistory(Pass pass) {
    for (int t = 0; t < (pass.training() ? shape.steps : 1); t++) {
      if (t == history.size()) {
        history.add(new Step(new Matrix(), new Matrix(), new Matrix()));
      }
      Step step = history.get(t);
      step.sources.reserve(pass.batchSize(), weights.sources());
      step.gates.reserve(pass.batchSize(), weights.sums());
      step.state.reserve(pass.batchSize(), shape.units);
    }
  }

  private float[] stateBefore(int t, int item, Pass pass) {
    return t == 0
        ? zeros
        : history.get(pass.training() ? t - 1 : 0).state.row(pass.forwardRow(item));
  }

  private void gatherSources(float[] before, float[] sequence, int t, float[] sources) {
    System.arraycopy(before, 0, sources, 0, shape.units);
    for (int i = 0; i < shape.inputs; i++) {
      sources[shape.units + i] = sequence[i * shape.steps + t];
    }
    sources[shape.units + shape.inputs] = 1;
  }

  private void scatter(float[] features, int from, int length, float[] sequence, int t) {
    for (int i = 0; i < length; i++) {
      sequence[i * shape.steps + t] = features[from + i];
    }
  }

  private void addOutputError(float[] error, int t, float[] sum) {
    if (!shape.lastOnly || t == shape.steps - 1) {
      int distance = shape.lastOnly ? 1 : shape.steps;
      int first = shape.lastOnly ? 0 : t;
      for (int i = 0; i < shape.units; i++) {
        sum[i] += error[first + i * distance];
      }
    }
  }
}
