package io.trainyard.simd;

/** Applies an activation to the output of the layer before it, in place. */
final class ActivationLayer implements Layer {
  private final int numbers;
  private final SmoothActivation activation;
  private final Matrix slopes = new Matrix();

  ActivationLayer(int numbers, SmoothActivation activation) {
    this.numbers = numbers;
    this.activation = activation;
  }

  @Override
  public int outputSize() {
    return numbers;
  }

  @Override
  public long heapFloats(int items) {
    return (long) items * numbers;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    slopes.reserve(pass.batchSize(), numbers);
    pass.forEachItem(
        4L * numbers, item -> activation.forward(input.row(item), slopes.row(item), numbers));
    return input;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    pass.forEachItem(
        numbers,
        item -> Elementwise.multiply(slopes.row(pass.forwardRow(item)), error.row(item), numbers));
    return error;
  }
}
