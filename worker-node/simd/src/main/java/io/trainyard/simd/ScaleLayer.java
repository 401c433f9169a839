package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.LANES;

import java.util.Arrays;

/**
 * Multiplies each input with a weight of its own, and adds a bias. The parameters are the weights,
 * and then the biases.
 */
final class ScaleLayer implements Layer {
  private final LayerParameters parameters;
  private final int numbers;
  private final boolean decays;
  private final float[] weights;
  private final float[] biases;
  private final float[] weightGradient;
  private final float[] biasGradient;
  private final Matrix output = new Matrix();
  private Matrix input = new Matrix();

  ScaleLayer(LayerParameters parameters, int numbers, boolean decays) {
    int padded = Matrix.roundUp(numbers, LANES);
    this.parameters = parameters;
    this.numbers = numbers;
    this.decays = decays;
    this.weights = new float[padded];
    this.biases = new float[padded];
    this.weightGradient = new float[padded];
    this.biasGradient = new float[padded];
  }

  @Override
  public int outputSize() {
    return numbers;
  }

  @Override
  public int parameterCount() {
    return 2 * numbers;
  }

  @Override
  public long heapFloats(int items) {
    return (items + 4L) * numbers;
  }

  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    parameters.read(0, weights, 0, numbers);
    parameters.read(numbers, biases, 0, numbers);
    output.reserve(pass.batchSize(), numbers);
    pass.forEachItem(
        2L * numbers,
        item -> Elementwise.multiplyAdd(in.row(item), weights, biases, output.row(item), numbers));
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    Arrays.fill(weightGradient, 0);
    Arrays.fill(biasGradient, 0);
    for (int item = 0; item < pass.batchSize(); item++) {
      float[] ofItem = error.row(item);
      Elementwise.multiplyAdd(
          input.row(pass.forwardRow(item)), ofItem, weightGradient, weightGradient, numbers);
      Elementwise.add(ofItem, biasGradient, 0, numbers);
      Elementwise.multiply(weights, ofItem, numbers);
    }
    gradient.accept(parameters.offset(), weightGradient, 0, numbers, decays);
    gradient.accept(parameters.offset() + numbers, biasGradient, 0, numbers, false);
    return error;
  }
}
