package io.trainyard.engine.model;

import io.trainyard.engine.kernel.FusedDense;
import io.trainyard.engine.kernel.FusedLstm;
import io.trainyard.engine.kernel.FusedOutput;
import io.trainyard.engine.kernel.Im2ColConvolution;
import io.trainyard.engine.kernel.OneDnnAvailability;
import io.trainyard.engine.kernel.OneDnnConvolution;
import io.trainyard.engine.kernel.Releasable;
import io.trainyard.engine.kernel.ReluMaxPooling;
import io.trainyard.engine.kernel.SimdConvolutions;
import io.trainyard.engine.kernel.VectorisedAdam;
import io.trainyard.simd.SimdAvailability;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.layers.OutputLayer;
import org.deeplearning4j.nn.layers.convolution.ConvolutionLayer;
import org.deeplearning4j.nn.layers.convolution.subsampling.SubsamplingLayer;
import org.deeplearning4j.nn.layers.feedforward.dense.DenseLayer;
import org.deeplearning4j.nn.layers.recurrent.LSTM;
import org.deeplearning4j.nn.layers.recurrent.LastTimeStepLayer;
import org.deeplearning4j.nn.layers.wrapper.BaseWrapperLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.updater.UpdaterBlock;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.activations.impl.ActivationIdentity;
import org.nd4j.linalg.learning.AdamUpdater;

/**
 * Installs the faster implementations of package kernel in a network. Those of convolutions and
 * LSTMs go into DL4J's helper fields, those of other layers and of Adam replace DL4J's objects.
 *
 * <p>DL4J 1.0.0-M2.1 never uses its own oneDNN helpers: it looks for a class that the same release
 * moved and concludes that oneDNN is missing.
 */
final class LayerAcceleration {
  private LayerAcceleration() {}

  /**
   * For a network that will learn. Creates its gradients and the optimizer's moments, which take
   * three times as much memory as the parameters. Must be called before {@link #enable}.
   *
   * @param decaying whether the network has weight decay
   */
  static void enableForLearning(LearningMultiLayerNetwork network, boolean decaying) {
    List<UpdaterBlock> blocks =
        ((BaseMultiLayerUpdater<?>) network.getUpdater()).getUpdaterBlocks();
    for (UpdaterBlock block : blocks) {
      if (block.getGradientUpdater() instanceof AdamUpdater adam) {
        VectorisedAdam optimizer = new VectorisedAdam(adam);
        block.setGradientUpdater(optimizer);
        if (blocks.size() == 1 && !decaying) {
          network.learnWith(optimizer);
        }
      }
    }
    org.deeplearning4j.nn.api.Layer[] layers = network.getLayers();
    for (int i = 0; i < layers.length; i++) {
      if (layers[i] instanceof DenseLayer dense) {
        layers[i] = new FusedDense(dense, i > 0);
      } else if (layers[i] instanceof OutputLayer output) {
        layers[i] = new FusedOutput(output);
      }
    }
  }

  /** For predictions and learning. */
  static void enable(MultiLayerNetwork network) {
    boolean oneDnn = OneDnnAvailability.isAvailable();
    for (org.deeplearning4j.nn.api.Layer layer : network.getLayers()) {
      boolean first = layer.getIndex() == 0;
      if (layer instanceof ConvolutionLayer && first) {
        set(ConvolutionLayer.class, layer, new Im2ColConvolution());
      } else if (oneDnn && layer instanceof ConvolutionLayer) {
        set(ConvolutionLayer.class, layer, new OneDnnConvolution());
      } else if (layer instanceof SubsamplingLayer) {
        poolBeforeRelu(network, layer.getIndex());
      } else if (layer instanceof LSTM) {
        set(LSTM.class, layer, new FusedLstm(!first, false));
      } else if (layer instanceof BaseWrapperLayer wrapper
          && wrapper.getUnderlying() instanceof LSTM lstm) {
        set(LSTM.class, lstm, new FusedLstm(!first, wrapper instanceof LastTimeStepLayer));
      }
    }
  }

  /** Empty if there are none for this network, or this JVM cannot run them. */
  static Optional<SimdConvolutions> simdConvolutions(NetworkLayout layout) {
    return SimdAvailability.isAvailable()
        ? layout.architecture().convolutionLayers(layout.networkShape()).map(SimdConvolutions::new)
        : Optional.empty();
  }

  /** Frees the native memory of the faster implementations. */
  static void release(MultiLayerNetwork network) {
    for (org.deeplearning4j.nn.api.Layer layer : network.getLayers()) {
      release(layer);
      release(
          layer instanceof BaseWrapperLayer wrapper
              ? wrapper.getUnderlying().getHelper()
              : layer.getHelper());
    }
  }

  private static void release(@Nullable Object implementation) {
    if (implementation instanceof Releasable owner) {
      owner.release();
    }
  }

  /** Moves the ReLU of a convolution into the pooling layer after it. */
  private static void poolBeforeRelu(MultiLayerNetwork network, int pooling) {
    BaseLayer convolution = (BaseLayer) network.getLayer(pooling - 1).conf().getLayer();
    convolution.setActivationFn(new ActivationIdentity());
    network.getLayers()[pooling] = new ReluMaxPooling(network.getLayer(pooling));
  }

  private static void set(Class<?> declaring, Object layer, Object helper) {
    try {
      Field field = declaring.getDeclaredField("helper");
      field.setAccessible(true);
      field.set(layer, helper);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of DL4J has no helper fields", e);
    }
  }
}
