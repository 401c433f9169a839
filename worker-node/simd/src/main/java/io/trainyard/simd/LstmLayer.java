package io.trainyard.simd;

import java.util.ArrayList;
import java.util.List;

/** An LSTM without peepholes. The numbers of a sequence are ordered by feature, then by step. */
final class LstmLayer implements Layer {
  private final LayerParameters parameters;
  private final Shape shape;
  private final LstmCell cell;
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

  private record Step(Matrix sources, Matrix gates, Matrix state) {}

  LstmLayer(LayerParameters parameters, Shape shape) {
    this.parameters = parameters;
    this.shape = shape;
    this.cell = new LstmCell(shape.units);
    this.weights = new LstmWeights(parameters, shape.inputs, shape.units, cell.width());
    this.zeros = new float[cell.width()];
  }

  @Override
  public int outputs() {
    return shape.lastOnly ? shape.units : shape.units * shape.steps;
  }

  @Override
  public int parameters() {
    return LstmCell.GATES * shape.units * weights.sources();
  }

  @Override
  public long heapNumbers(int items) {
    // Each of the three rows of a step and item is padded, and has the header of an array.
    long ofStep = 2L * weights.sources() + weights.sums() + shape.units + 3 * 40;
    return items * ofStep * (shape.steps + 2) + 4L * parameters();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    int items = pass.items();
    weights.startForward();
    latest.clear(items, shape.units);
    output.reserve(items, outputs());
    for (int t = 0; t < shape.steps; t++) {
      Step step = step(t, pass);
      for (int item = 0; item < items; item++) {
        gatherSources(latest.row(item), input.row(item), t, step.sources.row(item));
      }
      weights.computeSums(step.sources, items, step.gates);
      for (int item = 0; item < items; item++) {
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
    return shape.lastOnly ? latest : output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    int items = pass.items();
    boolean passesError = !parameters.ofFirstLayer();
    weights.startBackward();
    sourceErrors.clear(items, weights.sources());
    stateErrors.clear(items, shape.units);
    inputError.reserve(passesError ? items : 0, shape.inputs * shape.steps);
    for (int t = shape.steps - 1; t >= 0; t--) {
      Step step = history.get(t);
      for (int item = 0; item < items; item++) {
        addOutputError(error.row(item), t, sourceErrors.row(item));
        cell.backward(
            step.gates.row(item),
            stateBefore(t, item, pass),
            step.state.row(item),
            sourceErrors.row(item),
            stateErrors.row(item));
      }
      weights.goBack(step.sources, step.gates, items, sourceErrors);
      for (int item = 0; passesError && item < items; item++) {
        scatter(sourceErrors.row(item), shape.units, shape.inputs, inputError.row(item), t);
      }
    }
    weights.passGradient(gradient);
    return inputError;
  }

  private Step step(int t, Pass pass) {
    int index = pass.learning() ? t : 0;
    if (index == history.size()) {
      history.add(new Step(new Matrix(), new Matrix(), new Matrix()));
    }
    Step step = history.get(index);
    step.sources.reserve(pass.items(), weights.sources());
    step.state.reserve(pass.items(), shape.units);
    return step;
  }

  private float[] stateBefore(int t, int item, Pass pass) {
    return t == 0 ? zeros : history.get(pass.learning() ? t - 1 : 0).state.row(item);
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
