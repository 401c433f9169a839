package io.trainyard.simd;

import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A strided convolution over time without padding, followed by ReLU: a dense layer whose items are
 * the patches under the kernel. Sequences are ordered by channel, then by step. The parameters are
 * the biases, then the weights by place in the kernel, channel and filter.
 */
final class Conv1dLayer implements Layer {
  private final Shape shape;
  private final boolean passesError;
  private final DenseLayer dense;
  private final LayerParameters parameters;
  private final int firstOfDense;

  /** The parameters, or their gradient. */
  private final float[] values;

  /** For each parameter of the dense layer, its index in the values. */
  private final int[] places;

  private final FloatBuffer ofDense;

  private final Matrix patches = new Matrix();
  private final Matrix patchErrors = new Matrix();
  private final Matrix output = new Matrix();
  private final Matrix inputError = new Matrix();

  record Shape(int channels, int steps, int filters, int kernel, int stride) {
    int outputSteps() {
      return (steps - kernel) / stride + 1;
    }

    int patch() {
      return channels * kernel;
    }

    /** A dense layer has its weights by filter, channel and place, and then its biases. */
    int placeOf(int ofDense) {
      int weights = patch() * filters;
      int inPatch = ofDense % patch();
      return ofDense >= weights
          ? ofDense - weights
          : filters * (1 + inPatch % kernel * channels + inPatch / kernel) + ofDense / patch();
    }
  }

  Conv1dLayer(LayerParameters parameters, Shape shape) {
    this.shape = shape;
    this.passesError = !parameters.isFirstLayer();
    this.parameters = parameters;
    this.values = new float[(shape.patch() + 1) * shape.filters];
    this.places = IntStream.range(0, values.length).map(shape::placeOf).toArray();
    // A dense layer passes on its error only if its parameters are not the first.
    this.firstOfDense = passesError ? 1 : 0;
    this.ofDense = FloatBuffer.allocate(firstOfDense + values.length);
    this.dense =
        new DenseLayer(
            new LayerParameters(ofDense, firstOfDense),
            shape.patch(),
            shape.filters,
            /* relu= */ true);
  }

  @Override
  public int outputSize() {
    return shape.filters * shape.outputSteps();
  }

  @Override
  public int parameterCount() {
    return dense.parameterCount();
  }

  @Override
  public long heapFloats(int items) {
    long own =
        (long) shape.patch() * shape.outputSteps()
            + 2L * outputSize()
            + (long) shape.channels * shape.steps;
    return 3L * values.length + items * own + dense.heapFloats(items * shape.outputSteps());
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    int steps = shape.outputSteps();
    patches.reserve(pass.batchSize() * steps, shape.patch());
    for (int row = 0; row < pass.batchSize() * steps; row++) {
      gather(input.row(row / steps), row % steps * shape.stride, patches.row(row));
    }
    loadParameters();
    Matrix filtered = dense.forward(patches, ofPatches(pass));
    output.reserve(pass.batchSize(), outputSize());
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int t = 0; t < steps; t++) {
        float[] filters = filtered.row(item * steps + t);
        float[] sequence = output.row(item);
        for (int filter = 0; filter < shape.filters; filter++) {
          sequence[filter * steps + t] = filters[filter];
        }
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    int steps = shape.outputSteps();
    patchErrors.reserve(pass.batchSize() * steps, shape.filters);
    for (int row = 0; row < pass.batchSize() * steps; row++) {
      float[] sequence = error.row(row / steps);
      float[] filters = patchErrors.row(row);
      for (int filter = 0, at = row % steps; filter < shape.filters; filter++, at += steps) {
        filters[filter] = sequence[at];
      }
    }
    Matrix ofPatches = dense.backward(patchErrors, ofPatches(pass), this::keepGradient);
    gradient.accept(parameters.offset(), values, 0, shape.filters, false);
    gradient.accept(
        parameters.offset() + shape.filters,
        values,
        shape.filters,
        values.length - shape.filters,
        true);
    if (passesError) {
      inputError.clear(pass.batchSize(), shape.channels * shape.steps);
      for (int row = 0; row < pass.batchSize() * steps; row++) {
        addBack(ofPatches.row(row), row % steps * shape.stride, inputError.row(row / steps));
      }
    }
    return inputError;
  }

  private void loadParameters() {
    parameters.read(0, values, 0, values.length);
    for (int i = 0; i < places.length; i++) {
      ofDense.put(firstOfDense + i, values[places[i]]);
    }
  }

  private void keepGradient(
      int parameter, float[] gradient, int from, int length, boolean weights) {
    for (int i = 0; i < length; i++) {
      values[places[parameter - firstOfDense + i]] = gradient[from + i];
    }
  }

  private Pass ofPatches(Pass pass) {
    int steps = shape.outputSteps();
    Pass all = new Pass(0, pass.batchSize() * steps, pass.training(), pass.seed(), pass.splitter());
    if (pass.sampledRows() == null) {
      return all;
    }
    int[] rows = new int[all.batchSize()];
    Arrays.setAll(rows, row -> pass.forwardRow(row / steps) * steps + row % steps);
    return all.subset(rows);
  }

  private void gather(float[] sequence, int start, float[] patch) {
    for (int channel = 0; channel < shape.channels; channel++) {
      System.arraycopy(
          sequence, channel * shape.steps + start, patch, channel * shape.kernel, shape.kernel);
    }
  }

  private void addBack(float[] patch, int start, float[] sequence) {
    for (int channel = 0; channel < shape.channels; channel++) {
      for (int i = 0; i < shape.kernel; i++) {
        sequence[channel * shape.steps + start + i] += patch[channel * shape.kernel + i];
      }
    }
  }
}
