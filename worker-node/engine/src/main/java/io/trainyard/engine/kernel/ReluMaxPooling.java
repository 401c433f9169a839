package io.trainyard.engine.kernel;

import java.util.Arrays;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.gradient.DefaultGradient;
import org.deeplearning4j.nn.gradient.Gradient;
import org.deeplearning4j.nn.layers.convolution.subsampling.SubsamplingLayer;
import org.deeplearning4j.nn.workspace.ArrayType;
import org.deeplearning4j.nn.workspace.LayerWorkspaceMgr;
import org.jspecify.annotations.Nullable;
import org.nd4j.common.primitives.Pair;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * Max pooling of 2x2 pixels that also applies the ReLU of the convolution before it. The order does
 * not change the result, but after the pooling there is only a quarter of the numbers. Not
 * thread-safe.
 */
public final class ReluMaxPooling extends SubsamplingLayer implements Releasable {
  private static final long serialVersionUID = 1L;
  private static final int[] SIZE = {2, 2};

  private transient @Nullable ReluPoolingPass pass;

  /**
   * Creates a replacement for a pooling layer of a network.
   *
   * @throws IllegalArgumentException if that layer does not pool squares of 2x2 pixels
   */
  public ReluMaxPooling(Layer replaced) {
    super(replaced.conf(), DataType.FLOAT);
    setIndex(replaced.getIndex());
    if (!Arrays.equals(layerConf().getKernelSize(), SIZE)
        || !Arrays.equals(layerConf().getStride(), SIZE)) {
      throw new IllegalArgumentException("can only pool squares of 2x2 pixels");
    }
  }

  @Override
  public INDArray activate(boolean training, LayerWorkspaceMgr workspaceMgr) {
    if (pass == null || !pass.fits(input)) {
      // First, so that the memory of both is never needed at the same time.
      release();
      pass =
          new ReluPoolingPass(
              input.size(0) * input.size(1), (int) input.size(2), (int) input.size(3));
    }
    long[] shape = {input.size(0), input.size(1), input.size(2) / 2, input.size(3) / 2};
    INDArray output =
        workspaceMgr.createUninitialized(ArrayType.ACTIVATIONS, DataType.FLOAT, shape, 'c');
    pass.forward(NativeArrays.rowMajor(input), output, training);
    return output;
  }

  @Override
  public Pair<Gradient, INDArray> backpropGradient(
      INDArray epsilon, LayerWorkspaceMgr workspaceMgr) {
    if (pass == null) {
      throw new IllegalStateException("a backward pass without a forward pass");
    }
    INDArray inputError =
        workspaceMgr.createUninitialized(
            ArrayType.ACTIVATION_GRAD, DataType.FLOAT, input.shape(), 'c');
    pass.backward(NativeArrays.rowMajor(epsilon), inputError);
    return new Pair<>(new DefaultGradient(), inputError);
  }

  @Override
  public void release() {
    if (pass != null) {
      pass.release();
      pass = null;
    }
  }
}
