package io.trainyard.engine.model;

import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.SimdNetwork;
import io.trainyard.simd.SimdNetworkBuilder;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.dropout.Dropout;
import org.deeplearning4j.nn.conf.layers.Convolution1DLayer;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.GlobalPoolingLayer;
import org.deeplearning4j.nn.conf.layers.LSTM;
import org.deeplearning4j.nn.conf.layers.Layer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.conf.layers.PoolingType;
import org.deeplearning4j.nn.conf.layers.SubsamplingLayer;
import org.deeplearning4j.nn.conf.layers.Upsampling2D;
import org.deeplearning4j.nn.conf.layers.misc.ElementWiseMultiplicationLayer;
import org.deeplearning4j.nn.conf.layers.recurrent.LastTimeStep;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.activations.impl.ActivationIdentity;
import org.nd4j.linalg.activations.impl.ActivationReLU;
import org.nd4j.linalg.activations.impl.ActivationSELU;
import org.nd4j.linalg.activations.impl.ActivationTanH;

/**
 * Translates the layers of a DL4J network into those of module simd. It supports only the options
 * that the model types use; {@code FastPathTest} compares the results for each type.
 */
final class SimdLayers {
  private static final int[] KERNEL_SIZE = {3, 3};
  private static final Map<Class<?>, io.trainyard.simd.Activation> SMOOTH =
      Map.of(
          ActivationTanH.class, io.trainyard.simd.Activation.TANH,
          ActivationSELU.class, io.trainyard.simd.Activation.SELU);

  private SimdLayers() {}

  /** Returns nothing if there is a layer that only DL4J has. */
  static Optional<SimdNetwork> of(
      MultiLayerConfiguration network,
      List<Integer> itemShape,
      FloatBuffer parameters,
      boolean importanceSampling) {
    List<Layer> layers = network.getConfs().stream().map(NeuralNetConfiguration::getLayer).toList();
    SimdNetworkBuilder builder = new SimdNetworkBuilder(parameters, itemShape);
    List<Integer> outChannels = conv2dOutChannels(layers);
    if (!outChannels.isEmpty()) {
      builder.addFusedConv2dBlocks(outChannels);
    }
    for (Layer layer : layers.subList(2 * outChannels.size(), layers.size())) {
      if (!add(layer, builder)) {
        return Optional.empty();
      }
    }
    if (importanceSampling) {
      builder.useImportanceSampling();
    }
    return Optional.of(builder.build(SharedThreads.INSTANCE));
  }

  /** Returns the output channels of each pair of convolution and pooling at the network's start. */
  private static List<Integer> conv2dOutChannels(List<Layer> layers) {
    List<Integer> outChannels = new ArrayList<>();
    while (layers.get(2 * outChannels.size()) instanceof ConvolutionLayer convolution
        && Arrays.equals(convolution.getKernelSize(), KERNEL_SIZE)
        && layers.get(2 * outChannels.size() + 1) instanceof SubsamplingLayer) {
      outChannels.add(Math.toIntExact(convolution.getNOut()));
    }
    return outChannels;
  }

  /** Adds a layer with its dropout, and returns whether module simd supports it. */
  private static boolean add(Layer outer, SimdNetworkBuilder builder) {
    Layer layer = outer instanceof LastTimeStep last ? last.getUnderlying() : outer;
    if (layer.getIDropout() instanceof Dropout dropout) {
      builder.addDropout(dropout.getP());
    }
    if (layer instanceof LSTM lstm) {
      builder.addLstm(Math.toIntExact(lstm.getNOut()), outer instanceof LastTimeStep);
    } else if (layer instanceof Convolution1DLayer convolution) {
      builder.addConv1d(
          Math.toIntExact(convolution.getNOut()),
          convolution.getKernelSize()[0],
          convolution.getStride()[0]);
    } else if (layer instanceof GlobalPoolingLayer pooling
        && pooling.getPoolingType() == PoolingType.MAX) {
      builder.addGlobalMaxPool1d();
    } else if (layer instanceof DenseLayer dense
        && dense.getActivationFn() instanceof ActivationReLU) {
      builder.addDense(Math.toIntExact(dense.getNOut()), true);
    } else if (layer instanceof DenseLayer dense) {
      builder.addDense(Math.toIntExact(dense.getNOut()), false);
      return addActivation(dense.getActivationFn(), builder);
    } else if (layer instanceof ElementWiseMultiplicationLayer scales) {
      builder.addScale(!scales.getRegularization().isEmpty());
      return addActivation(scales.getActivationFn(), builder);
    } else if (layer instanceof Upsampling2D repeat) {
      builder.addRepeat(repeat.getSize()[1]);
    } else if (layer instanceof OutputLayer output) {
      // The target applies the activation.
      builder.addDense(Math.toIntExact(output.getNOut()), false);
    } else {
      return false;
    }
    return true;
  }

  private static boolean addActivation(IActivation activation, SimdNetworkBuilder builder) {
    io.trainyard.simd.Activation smooth = SMOOTH.get(activation.getClass());
    if (smooth != null) {
      builder.addActivation(smooth);
    }
    return smooth != null || activation instanceof ActivationIdentity;
  }
}
