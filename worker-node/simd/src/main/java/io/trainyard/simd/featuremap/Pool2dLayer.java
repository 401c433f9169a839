package io.trainyard.simd.featuremap;

import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.Matrix;
import java.util.Arrays;

/**
 * Pooling as a layer of its own. A convolution can also pool its output itself, which is faster.
 */
public final class Pool2dLayer implements Layer {
  private final int inputSize;
  private final int outputSize;
  private final PoolKernel kernel;
  private final Matrix output = new Matrix();
  private final Matrix argmax = new Matrix();
  private final Matrix gradInput = new Matrix();

  public Pool2dLayer(Pool2d pool, FeatureMap input) {
    this.inputSize = input.size();
    this.outputSize = pool.output(input).size();
    this.kernel = new PoolKernel(pool, input, input.rowSize());
  }

  @Override
  public int outputSize() {
    return outputSize;
  }

  @Override
  public long heapFloats(int batchSize) {
    return batchSize * (inputSize + 2L * outputSize);
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    output.reserve(pass.batchSize(), outputSize);
    argmax.reserve(pass.batchSize(), outputSize);
    pass.forEachItem(
        2L * inputSize,
        item -> kernel.forward(input.row(item), 0, output.row(item), argmax.row(item)));
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    gradInput.reserve(pass.batchSize(), inputSize);
    pass.forEachItem(
        3L * inputSize,
        item -> {
          Arrays.fill(gradInput.row(item), 0);
          kernel.backward(gradOutput.row(item), argmax.row(item), gradInput.row(item), 0);
        });
    return gradInput;
  }
}
