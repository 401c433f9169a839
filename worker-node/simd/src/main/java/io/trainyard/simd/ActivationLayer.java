package io.trainyard.simd;

/**
 * Applies an {@link Activation} to a matrix of shape (batch, size). The forward pass saves the
 * derivatives, so the backward pass is {@code gradInput = gradOutput * derivatives}.
 */
final class ActivationLayer implements Layer {
  private final int size;
  private final Activation activation;
  private final Matrix output = new Matrix();
  private final Matrix derivatives = new Matrix();

  ActivationLayer(int size, Activation activation) {
    this.size = size;
    this.activation = activation;
  }

  @Override
  public int outputSize() {
    return size;
  }

  @Override
  public long heapFloats(int batchSize) {
    return (long) batchSize * size;
  }

  @Override
  public long extraHeapFloats(int batchSize) {
    return (long) batchSize * size;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    output.reserve(pass.batchSize(), size);
    derivatives.reserve(pass.batchSize(), size);
    pass.forEachItem(
        4L * size,
        item -> activation.forward(input.row(item), output.row(item), derivatives.row(item), size));
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    pass.forEachItem(
        size,
        item ->
            Elementwise.multiply(
                derivatives.row(pass.forwardRow(item)), gradOutput.row(item), size));
    return gradOutput;
  }
}
