package io.trainyard.simd.featuremap;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.LayerSequence;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Relu;
import jdk.incubator.vector.FloatVector;

/**
 * A residual block (He et al., 2016): {@code output = relu(body(input) + shortcut(input))}, with an
 * optional ReLU. A shortcut without layers is the identity. The parameters are those of the body,
 * followed by those of the shortcut.
 */
public final class ResidualLayer implements Layer {
  private final LayerSequence body;
  private final LayerSequence shortcut;
  private final boolean relu;
  private final int size;
  private final Matrix output = new Matrix();

  /** Both branches may overwrite their gradOutput, so the body gets a copy. */
  private final Matrix gradBody = new Matrix();

  public ResidualLayer(LayerSequence body, LayerSequence shortcut, boolean relu) {
    this.body = body;
    this.shortcut = shortcut;
    this.relu = relu;
    this.size = body.outputSize();
  }

  @Override
  public int outputSize() {
    return size;
  }

  @Override
  public int parameterCount() {
    return body.parameterCount() + shortcut.parameterCount();
  }

  @Override
  public long heapFloats(int batchSize) {
    return 2L * batchSize * size + body.heapFloats(batchSize) + shortcut.heapFloats(batchSize);
  }

  @Override
  public long extraHeapFloats(int batchSize) {
    return body.extraHeapFloats(batchSize) + shortcut.extraHeapFloats(batchSize);
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    Matrix residual = body.forward(input, pass);
    Matrix skipped = shortcut.forward(input, pass);
    output.reserve(pass.batchSize(), size);
    pass.forEachItem(
        3L * size, item -> add(residual.row(item), skipped.row(item), output.row(item)));
    return output;
  }

  private void add(float[] residual, float[] skipped, float[] sum) {
    float floor = relu ? 0 : Float.NEGATIVE_INFINITY;
    for (int i = 0; i < size; i += LANES) {
      FloatVector y =
          FloatVector.fromArray(FLOATS, residual, i).add(FloatVector.fromArray(FLOATS, skipped, i));
      y.blend(floor, y.lt(floor)).intoArray(sum, i);
    }
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    gradBody.reserve(pass.batchSize(), size);
    pass.forEachItem(
        3L * size,
        item -> {
          if (relu) {
            Relu.backward(output.row(item), gradOutput.row(item), 0, size);
          }
          System.arraycopy(gradOutput.row(item), 0, gradBody.row(item), 0, size);
        });
    Matrix gradInput = body.backward(gradBody, pass, receiver);
    Matrix gradSkipped = shortcut.backward(gradOutput, pass, receiver);
    if (body.needsGradInput()) {
      int inputSize = body.inputSize();
      pass.forEachItem(
          2L * inputSize,
          item -> Elementwise.add(gradSkipped.row(item), gradInput.row(item), 0, inputSize));
    }
    return gradInput;
  }
}
