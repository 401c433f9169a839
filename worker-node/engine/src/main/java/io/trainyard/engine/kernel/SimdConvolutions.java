package io.trainyard.engine.kernel;

import io.trainyard.simd.ConvolutionLayers;
import org.deeplearning4j.nn.workspace.ArrayType;
import org.deeplearning4j.nn.workspace.LayerWorkspaceMgr;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * Runs all convolutions and poolings of a network as {@link ConvolutionLayers}, on ND4J's arrays.
 * It rounds differently from the layers that it replaces. Not thread-safe.
 */
public final class SimdConvolutions {
  /** The layers' arrays are in the heap, where a lack of memory would end the process. */
  private static final long MAX_BYTES = 64L << 20;

  private final ConvolutionLayers layers;
  private float[] parameters = new float[0];
  private float[] gradient = new float[0];
  private float[] inputs = new float[0];
  private float[] outputs = new float[0];

  public SimdConvolutions(ConvolutionLayers layers) {
    this.layers = layers;
  }

  public boolean supports(long items) {
    long ownNumbers = items * (layers.inputs() + layers.outputs()) + 2L * layers.parameters();
    return layers.bytes(items) + Float.BYTES * ownNumbers <= MAX_BYTES;
  }

  /**
   * Returns the input of the first dense layer, in an array of the workspace.
   *
   * @param networkParameters begin with those of the layers
   */
  public INDArray forward(INDArray input, INDArray networkParameters, LayerWorkspaceMgr memory) {
    int items = (int) input.size(0);
    if (inputs.length < items * layers.inputs()) {
      inputs = new float[items * layers.inputs()];
      outputs = new float[items * layers.outputs()];
      parameters = new float[layers.parameters()];
      gradient = new float[layers.parameters()];
    }
    NativeArrays.pointer(networkParameters).get(parameters, 0, parameters.length);
    NativeArrays.pointer(NativeArrays.rowMajor(input)).get(inputs, 0, items * layers.inputs());
    layers.forward(parameters, inputs, items, outputs);
    long[] shape = {items, layers.outputs()};
    INDArray output = memory.createUninitialized(ArrayType.ACTIVATIONS, DataType.FLOAT, shape, 'c');
    NativeArrays.pointer(output).put(outputs, 0, items * layers.outputs());
    return output;
  }

  /** Writes the gradient of the last forward pass to the start of the network's gradient. */
  public void backward(INDArray outputError, INDArray networkGradient) {
    int items = (int) outputError.size(0);
    NativeArrays.pointer(NativeArrays.rowMajor(outputError))
        .get(outputs, 0, items * layers.outputs());
    layers.backward(parameters, outputs, items, gradient);
    NativeArrays.pointer(networkGradient).put(gradient, 0, gradient.length);
  }
}
