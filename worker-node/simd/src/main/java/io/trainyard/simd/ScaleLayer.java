package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.LANES;

import java.util.Arrays;

/**
 * An elementwise affine layer on a matrix of shape (batch, size). The parameters are the weight
 * (size), followed by the bias (size).
 *
 * <pre>
 * output     = input * weight + bias
 * gradWeight = the sum of the rows of gradOutput * input
 * gradBias   = the sum of the rows of gradOutput
 * gradInput  = gradOutput * weight
 * </pre>
 */
final class ScaleLayer implements Layer {
  private final LayerParameters parameters;
  private final int size;
  private final boolean decays;
  private final float[] weight;
  private final float[] bias;
  private final float[] gradWeight;
  private final float[] gradBias;
  private final Matrix output = new Matrix();
  private Matrix input = new Matrix();

  ScaleLayer(LayerParameters parameters, int size, boolean decays) {
    int padded = Matrix.roundUp(size, LANES);
    this.parameters = parameters;
    this.size = size;
    this.decays = decays;
    this.weight = new float[padded];
    this.bias = new float[padded];
    this.gradWeight = new float[padded];
    this.gradBias = new float[padded];
  }

  @Override
  public int outputSize() {
    return size;
  }

  @Override
  public int parameterCount() {
    return 2 * size;
  }

  @Override
  public long heapFloats(int batchSize) {
    return (batchSize + 4L) * size;
  }

  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    parameters.read(0, weight, 0, size);
    parameters.read(size, bias, 0, size);
    output.reserve(pass.batchSize(), size);
    pass.forEachItem(
        2L * size,
        item -> Elementwise.multiplyAdd(in.row(item), weight, bias, output.row(item), size));
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    Arrays.fill(gradWeight, 0);
    Arrays.fill(gradBias, 0);
    for (int item = 0; item < pass.batchSize(); item++) {
      float[] gradRow = gradOutput.row(item);
      Elementwise.multiplyAdd(
          input.row(pass.forwardRow(item)), gradRow, gradWeight, gradWeight, size);
      Elementwise.add(gradRow, gradBias, 0, size);
      Elementwise.multiply(weight, gradRow, size);
    }
    receiver.accept(parameters.offset(), gradWeight, 0, size, decays);
    receiver.accept(parameters.offset() + size, gradBias, 0, size, false);
    return gradOutput;
  }
}
