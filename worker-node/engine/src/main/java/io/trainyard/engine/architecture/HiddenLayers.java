package io.trainyard.engine.architecture;

import java.util.List;
import java.util.function.DoubleFunction;
import org.deeplearning4j.nn.conf.InputPreProcessor;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.Layer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.learning.config.IUpdater;
import org.nd4j.linalg.learning.regularization.Regularization;

/** Adds layers to a DL4J configuration, with the run's dropout and weight decay. */
public final class HiddenLayers {
  private final NeuralNetConfiguration.ListBuilder layers;
  private final double dropout;
  private final List<Regularization> regularization;
  private final DoubleFunction<IUpdater> updaters;
  private boolean hasEarlierUnits;

  /** The updaters give DL4J's optimizer for a factor of the learning rate. */
  public HiddenLayers(
      NeuralNetConfiguration.ListBuilder layers,
      double dropout,
      List<Regularization> regularization,
      DoubleFunction<IUpdater> updaters) {
    this.layers = layers;
    this.dropout = dropout;
    this.regularization = regularization;
    this.updaters = updaters;
  }

  public void add(Layer layer) {
    layers.layer(layer);
  }

  /** Adds a layer whose input DL4J has to reshape first. */
  void add(InputPreProcessor reshaping, Layer layer) {
    layers.inputPreProcessor(layers.getLayerwise().size(), reshaping).layer(layer);
  }

  /** Multiplies the learning rate of a layer's weights and biases. A factor of 0 freezes them. */
  <B extends BaseLayer.Builder<B>> B withRateFactors(
      B layer, double weightRateFactor, double biasRateFactor) {
    return layer
        .updater(updaters.apply(weightRateFactor))
        .biasUpdater(updaters.apply(biasRateFactor));
  }

  /** Adds the weight decay. DL4J would add AdamW's twice if the whole network had it. */
  <B extends BaseLayer.Builder<B>> B withWeightDecay(B layer) {
    layer.regularization(regularization);
    return layer;
  }

  /**
   * Adds the weight decay, and dropout on the layer's input unless it is the first dense or
   * recurrent layer. DL4J takes the probability of keeping an input, not of dropping it.
   */
  <B extends BaseLayer.Builder<B>> B withDecayAndDropout(B layer) {
    boolean drops = hasEarlierUnits && dropout > 0;
    hasEarlierUnits = true;
    return drops ? withWeightDecay(layer).dropOut(1 - dropout) : withWeightDecay(layer);
  }

  void addDense(List<Integer> units, WeightInit firstLayerInit) {
    for (int i = 0; i < units.size(); i++) {
      add(
          withDecayAndDropout(new DenseLayer.Builder())
              .nOut(units.get(i))
              .weightInit(i == 0 ? firstLayerInit : WeightInit.RELU)
              .build());
    }
  }
}
