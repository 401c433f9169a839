package io.trainyard.engine.dl4j;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.engine.network.LayerTraining;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.network.TensorShape;
import io.trainyard.simd.featuremap.BatchNormLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.conf.ConvolutionMode;
import org.deeplearning4j.nn.conf.InputPreProcessor;
import org.deeplearning4j.nn.conf.distribution.NormalDistribution;
import org.deeplearning4j.nn.conf.layers.ActivationLayer;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.conf.layers.BatchNormalization;
import org.deeplearning4j.nn.conf.layers.Convolution1DLayer;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.DropoutLayer;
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
import org.deeplearning4j.nn.weights.WeightInit;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.learning.config.Sgd;

/**
 * One layer of DL4J. Those with weights include the dropout before them and the activation after
 * them.
 *
 * @param dropout the rate for the layer's input
 * @param activation null for none
 */
record Dl4jLayer(NetworkLayer layer, double dropout, LayerSpec.@Nullable Activation activation) {
  /** Groups consecutive layers. A residual block stays an entry of its own. */
  static List<Dl4jLayer> of(List<NetworkLayer> layers) {
    List<Dl4jLayer> merged = new ArrayList<>();
    for (int i = 0; i < layers.size(); i++) {
      double dropout = 0;
      if (layers.get(i).spec() instanceof LayerSpec.Dropout drop
          && i + 1 < layers.size()
          && takesDropout(layers.get(i + 1).spec())) {
        dropout = drop.rate();
        i++;
      }
      NetworkLayer layer = layers.get(i);
      LayerSpec.Activation activation = null;
      if (takesActivation(layer)
          && i + 1 < layers.size()
          && layers.get(i + 1).spec() instanceof LayerSpec.Activation next) {
        activation = next;
        i++;
      }
      merged.add(
          new Dl4jLayer(
              layer,
              layer.spec() instanceof LayerSpec.Dropout own ? own.rate() : dropout,
              activation));
    }
    return merged;
  }

  /** Returns the layer without its neighbours. A dropout layer passes its input on. */
  static Dl4jLayer alone(NetworkLayer layer) {
    return new Dl4jLayer(layer, 0, null);
  }

  private static boolean takesDropout(LayerSpec spec) {
    return spec instanceof LayerSpec.Dense || spec instanceof LayerSpec.Lstm;
  }

  private static boolean takesActivation(NetworkLayer layer) {
    return layer.spec() instanceof LayerSpec.Dense
        || layer.spec() instanceof LayerSpec.Scale
        || layer.convolution().isPresent();
  }

  /** Returns the change of the input's shape that DL4J cannot infer. */
  Optional<InputPreProcessor> reshaping() {
    TensorShape input = layer.input();
    if (layer.spec() instanceof LayerSpec.Repeat) {
      // DL4J can repeat only pixels, so each column is a channel with one pixel.
      return Optional.of(new FeedForwardToCnnPreProcessor(1, 1, input.channels()));
    }
    return layer.spec() instanceof LayerSpec.Flatten && input.isPicture()
        ? Optional.of(
            new CnnToFeedForwardPreProcessor(input.height(), input.width(), input.channels()))
        : Optional.empty();
  }

  Layer build(Dl4jSettings settings) {
    LayerSpec spec = layer.spec();
    int outputs = layer.output().channels();
    if (layer.isOutput() && spec instanceof LayerSpec.Dense) {
      return trained(settings.outputLayer().get(), settings).build();
    } else if (spec instanceof LayerSpec.Dense) {
      return trained(new DenseLayer.Builder(), settings)
          .nOut(outputs)
          .activation(function(activation))
          .build();
    } else if (spec instanceof LayerSpec.Scale) {
      return trained(new ElementWiseMultiplicationLayer.Builder(), settings)
          .nIn(outputs)
          .nOut(outputs)
          .activation(function(activation))
          .build();
    } else if (spec instanceof LayerSpec.Lstm) {
      LSTM lstm =
          trained(new LSTM.Builder(), settings)
              .nOut(outputs)
              .activation(Activation.TANH)
              .forgetGateBiasInit(1)
              .build();
      return layer.output().isVector() ? new LastTimeStep(lstm) : lstm;
    }
    return layer
        .convolution()
        .map(convolution -> convolution(convolution, settings))
        .orElseGet(this::withoutWeights);
  }

  private Layer convolution(LayerSpec.Conv convolution, Dl4jSettings settings) {
    if (layer.input().isSequence()) {
      return trained(
              new Convolution1DLayer.Builder(convolution.size(), convolution.stride()), settings)
          .convolutionMode(ConvolutionMode.Truncate)
          .nOut(convolution.filters())
          .activation(function(activation))
          .build();
    }
    ConvolutionLayer.Builder builder =
        new ConvolutionLayer.Builder(
            square(convolution.size()),
            square(convolution.stride()),
            square(convolution.padding()));
    return (layer.spec() instanceof LayerSpec.Whiten
            ? builder.updater(new Sgd(0))
            : trained(builder, settings))
        .hasBias(layer.parameter("bias").isPresent())
        .nOut(convolution.filters())
        .activation(function(activation))
        .build();
  }

  private Layer withoutWeights() {
    LayerSpec spec = layer.spec();
    return switch (spec) {
      case LayerSpec.Pool pool ->
          new SubsamplingLayer.Builder(
                  pool.max() ? PoolingType.MAX : PoolingType.AVG, square(pool.size()))
              .stride(square(pool.stride()))
              .build();
      case LayerSpec.GlobalPool pool ->
          new GlobalPoolingLayer.Builder(pool.max() ? PoolingType.MAX : PoolingType.AVG).build();
      case LayerSpec.BatchNorm _ ->
          new BatchNormalization.Builder()
              .eps(BatchNormLayer.EPSILON)
              .activation(Activation.IDENTITY)
              .build();
      case LayerSpec.Dropout _ when dropout > 0 ->
          new DropoutLayer.Builder(1 - dropout).activation(Activation.IDENTITY).build();
      case LayerSpec.Repeat repeat ->
          new Upsampling2D.Builder().size(new int[] {1, repeat.copies()}).build();
      default ->
          new ActivationLayer.Builder()
              .activation(function(spec instanceof LayerSpec.Activation own ? own : null))
              .build();
    };
  }

  /**
   * DL4J would add AdamW's weight decay twice if the whole network had it, so each layer gets it.
   */
  private <B extends BaseLayer.Builder<B>> B trained(B builder, Dl4jSettings settings) {
    LayerTraining training = layer.training();
    switch (training.init()) {
      case HE -> builder.weightInit(WeightInit.RELU);
      case XAVIER -> builder.weightInit(WeightInit.XAVIER);
      case NORMAL -> builder.weightInit(new NormalDistribution(0, training.deviation()));
      case ZEROS -> builder.weightInit(WeightInit.ZERO);
      case ONES -> builder.weightInit(WeightInit.ONES);
      case OF_TARGET -> {}
    }
    if (training.decays()) {
      builder.regularization(settings.weightDecay());
    }
    if (training.weightRate() != 1 || training.biasRate() != 1) {
      builder
          .updater(settings.updaters().apply(training.weightRate()))
          .biasUpdater(settings.updaters().apply(training.biasRate()));
    }
    // DL4J takes the probability of keeping an input, not of dropping it.
    return dropout > 0 ? builder.dropOut(1 - dropout) : builder;
  }

  private static Activation function(LayerSpec.@Nullable Activation activation) {
    return activation == null ? Activation.IDENTITY : Activation.valueOf(activation.name());
  }

  private static int[] square(int side) {
    return new int[] {side, side};
  }
}
