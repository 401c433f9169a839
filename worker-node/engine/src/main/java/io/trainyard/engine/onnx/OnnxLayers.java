package io.trainyard.engine.onnx;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import onnx.Onnx.AttributeProto;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.conf.layers.Convolution1DLayer;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.FeedForwardLayer;
import org.deeplearning4j.nn.conf.layers.GlobalPoolingLayer;
import org.deeplearning4j.nn.conf.layers.LSTM;
import org.deeplearning4j.nn.conf.layers.Layer;
import org.deeplearning4j.nn.conf.layers.PoolingType;
import org.deeplearning4j.nn.conf.layers.SubsamplingLayer;
import org.deeplearning4j.nn.conf.layers.Upsampling2D;
import org.deeplearning4j.nn.conf.layers.misc.ElementWiseMultiplicationLayer;
import org.deeplearning4j.nn.conf.layers.recurrent.LastTimeStep;
import org.deeplearning4j.nn.conf.preprocessor.CnnToFeedForwardPreProcessor;
import org.deeplearning4j.nn.conf.preprocessor.FeedForwardToCnnPreProcessor;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.activations.impl.ActivationIdentity;
import org.nd4j.linalg.activations.impl.ActivationReLU;
import org.nd4j.linalg.activations.impl.ActivationSELU;
import org.nd4j.linalg.activations.impl.ActivationSigmoid;
import org.nd4j.linalg.activations.impl.ActivationSoftmax;
import org.nd4j.linalg.activations.impl.ActivationTanH;
import org.nd4j.shade.protobuf.ByteString;
import org.nd4j.shade.protobuf.UnsafeByteOperations;

/**
 * Adds the layers of a DL4J network to an ONNX graph. DL4J stores all parameters in one vector,
 * layer by layer, with weight matrices in column-major order. ONNX reads the same floats as the
 * transposed matrices in row-major order.
 */
final class OnnxLayers {
  private static final int LSTM_GATES = 4;

  private final OnnxGraph graph;
  private final ByteBuffer parameters;

  private OnnxLayers(OnnxGraph graph, ByteBuffer parameters) {
    this.graph = graph;
    this.parameters = parameters.duplicate();
  }

  /** Returns the output of the last layer for a tensor of items in the network's input shape. */
  static String add(
      OnnxGraph graph, MultiLayerConfiguration network, ByteBuffer parameters, String items) {
    OnnxLayers layers = new OnnxLayers(graph, parameters);
    String tensor = items;
    for (int i = 0; i < network.getConfs().size(); i++) {
      if (network.getInputPreProcess(i) instanceof CnnToFeedForwardPreProcessor) {
        tensor = graph.apply("Flatten", tensor);
      }
      Layer layer = network.getConf(i).getLayer();
      if (layer instanceof LSTM
          && i > 0
          && network.getConf(i - 1).getLayer() instanceof Convolution1DLayer) {
        // A convolution gives (batch, channel, step), and ONNX's LSTM takes (step, batch, channel).
        tensor = graph.transpose(tensor, 2, 0, 1);
      }
      tensor =
          layer instanceof Upsampling2D copies
                  && network.getInputPreProcess(i) instanceof FeedForwardToCnnPreProcessor columns
              ? layers.repeated(tensor, columns.getNumChannels(), copies.getSize()[1])
              : layers.add(layer, tensor);
    }
    if (layers.parameters.hasRemaining()) {
      throw new IllegalArgumentException("the network has fewer parameters than were given");
    }
    return tensor;
  }

  private String add(Layer layer, String input) {
    if (layer instanceof LastTimeStep last && last.getUnderlying() instanceof LSTM lstm) {
      return lstmLastHiddenState(lstm, input);
    }
    if (layer instanceof LSTM lstm) {
      return lstmAllHiddenStates(lstm, input);
    }
    if (layer instanceof Convolution1DLayer convolution1d) {
      return activated(convolution1d, convolution1d(convolution1d, input));
    }
    if (layer instanceof ConvolutionLayer convolution) {
      return activated(convolution, convolution2d(convolution, input));
    }
    if (layer instanceof GlobalPoolingLayer pooling
        && pooling.getPoolingType() == PoolingType.MAX) {
      return graph.add(
          "ReduceMax",
          List.of(input),
          OnnxAttribute.of("axes", new long[] {0}),
          OnnxAttribute.of("keepdims", 0));
    }
    if (layer instanceof SubsamplingLayer pooling) {
      return graph.add(
          "MaxPool",
          List.of(input),
          OnnxAttribute.of("kernel_shape", longs(pooling.getKernelSize())),
          OnnxAttribute.of("strides", longs(pooling.getStride())));
    }
    if (layer instanceof ElementWiseMultiplicationLayer scales) {
      return activated(scales, scaled(scales, input));
    }
    if (layer instanceof FeedForwardLayer dense) {
      return activated(dense, dense(dense, input));
    }
    throw new IllegalArgumentException("no ONNX for " + layer.getClass().getSimpleName());
  }

  /** Repeats each column, with its copies next to each other. */
  private String repeated(String input, long columns, int copies) {
    long[] sources = LongStream.range(0, columns * copies).map(i -> i / copies).toArray();
    return graph.columns(input, sources);
  }

  private String scaled(ElementWiseMultiplicationLayer layer, String input) {
    int size = (int) layer.getNOut();
    String product = graph.apply("Mul", input, graph.floats(List.of(size), next(size)));
    return graph.apply("Add", product, graph.floats(List.of(size), next(size)));
  }

  private String dense(FeedForwardLayer layer, String input) {
    int inputSize = (int) layer.getNIn();
    int outputSize = (int) layer.getNOut();
    String weights = graph.floats(List.of(outputSize, inputSize), next(outputSize * inputSize));
    String biases = graph.floats(List.of(outputSize), next(outputSize));
    return graph.add("Gemm", List.of(input, weights, biases), OnnxAttribute.of("transB", 1));
  }

  private String convolution2d(ConvolutionLayer layer, String input) {
    int inputSize = (int) layer.getNIn();
    int outputSize = (int) layer.getNOut();
    int kernelHeight = layer.getKernelSize()[0];
    int columns = layer.getKernelSize()[1];
    String biases = graph.floats(List.of(outputSize), next(outputSize));
    String weights =
        graph.floats(
            List.of(outputSize, inputSize, kernelHeight, columns),
            next(outputSize * inputSize * kernelHeight * columns));

    return graph.add(
        "Conv",
        List.of(input, weights, biases),
        OnnxAttribute.of("strides", longs(layer.getStride())));
  }

  /**
   * DL4J stores these weights as (kernel position, input channel, output channel), unlike those of
   * a 2D convolution.
   */
  private String convolution1d(Convolution1DLayer layer, String input) {
    int inputSize = (int) layer.getNIn();
    int outputSize = (int) layer.getNOut();
    int kernelSize = layer.getKernelSize()[0];
    String biases = graph.floats(List.of(outputSize), next(outputSize));
    String stored =
        graph.floats(
            List.of(kernelSize, inputSize, outputSize), next(kernelSize * inputSize * outputSize));
    String weights = graph.transpose(stored, 2, 1, 0);
    return graph.add(
        "Conv",
        List.of(input, weights, biases),
        OnnxAttribute.of("strides", new long[] {layer.getStride()[0]}));
  }

  /** Takes (step, batch, input) and returns (batch, hidden). */
  private String lstmLastHiddenState(LSTM layer, String input) {
    String last = graph.addForSecondOutput("LSTM", lstmInputs(layer, input), size(layer));
    return graph.reshape(last, -1, layer.getNOut());
  }

  /** Takes (step, batch, input) and returns (step, batch, hidden). */
  private String lstmAllHiddenStates(LSTM layer, String input) {
    String all = graph.add("LSTM", lstmInputs(layer, input), size(layer));
    // ONNX gives (step, direction, batch, hidden). The 0 keeps the number of steps.
    return graph.reshape(all, 0, -1, layer.getNOut());
  }

  private static AttributeProto size(LSTM layer) {
    return OnnxAttribute.of("hidden_size", layer.getNOut());
  }

  /** Returns the inputs X, W, R and B of ONNX's LSTM operator. */
  private List<String> lstmInputs(LSTM layer, String input) {
    int inputSize = (int) layer.getNIn();
    int hiddenSize = (int) layer.getNOut();
    String inputWeights =
        graph.floats(
            List.of(1, LSTM_GATES * hiddenSize, inputSize), nextGates(hiddenSize * inputSize));
    String recurrentWeights =
        graph.floats(
            List.of(1, LSTM_GATES * hiddenSize, hiddenSize), nextGates(hiddenSize * hiddenSize));
    // ONNX adds a second row of biases, which DL4J does not have.
    ByteString zeros = ByteString.copyFrom(new byte[LSTM_GATES * hiddenSize * Float.BYTES]);
    String bothBiases =
        graph.floats(List.of(1, 2 * LSTM_GATES * hiddenSize), nextGates(hiddenSize).concat(zeros));
    return List.of(input, inputWeights, recurrentWeights, bothBiases);
  }

  /** Reverses the gates, which DL4J stores in the order candidate, forget, output, input. */
  private ByteString nextGates(int floatsPerGate) {
    ByteString gates = ByteString.EMPTY;
    for (int gate = 0; gate < LSTM_GATES; gate++) {
      gates = next(floatsPerGate).concat(gates);
    }
    return gates;
  }

  private String activated(BaseLayer layer, String input) {
    IActivation activation = layer.getActivationFn();
    return activation instanceof ActivationIdentity
        ? input
        : graph.apply(operator(activation), input);
  }

  private static String operator(IActivation activation) {
    if (activation instanceof ActivationReLU) {
      return "Relu";
    }
    if (activation instanceof ActivationTanH) {
      return "Tanh";
    }
    if (activation instanceof ActivationSELU) {
      return "Selu";
    }
    if (activation instanceof ActivationSigmoid) {
      return "Sigmoid";
    }
    if (activation instanceof ActivationSoftmax) {
      return "Softmax";
    }
    throw new IllegalArgumentException("no ONNX for " + activation);
  }

  /**
   * Returns a view and not a copy, because one layer can have more weights than fit in the heap.
   */
  private ByteString next(int floats) {
    ByteBuffer part = parameters.slice(parameters.position(), floats * Float.BYTES);
    parameters.position(parameters.position() + part.capacity());
    return UnsafeByteOperations.unsafeWrap(part);
  }

  private static long[] longs(int[] values) {
    return java.util.Arrays.stream(values).asLongStream().toArray();
  }
}
