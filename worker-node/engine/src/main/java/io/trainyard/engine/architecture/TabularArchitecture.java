package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.targets.Target;
import io.trainyard.simd.SimdNetworkBuilder;
import java.util.List;
import org.deeplearning4j.nn.conf.distribution.NormalDistribution;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.conf.layers.Upsampling2D;
import org.deeplearning4j.nn.conf.layers.misc.ElementWiseMultiplicationLayer;
import org.deeplearning4j.nn.conf.preprocessor.FeedForwardToCnnPreProcessor;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;

/**
 * The MLP for tables, after RealMLP (Holzmüller et al., 2024; see
 * docs/decisions/0023-tabular-recipe.md). It has frozen {@link ColumnFeatures}, frozen {@link
 * ColumnRelevance} weights, a trainable scale for each feature, and dense layers with SELU whose
 * learning rates depend on their fan-in. Stored models depend on the sizes and activations of these
 * layers.
 */
public record TabularArchitecture(List<Integer> units) implements DenseArchitecture {
  private static final int MAX_FEATURES_PER_COLUMN = 8;

  /** Wider tables get fewer features for each column, and at least one. */
  private static final int MAX_FEATURES = 512;

  /** A dense layer's learning rate is the run's times {@code sqrt(REFERENCE_FAN_IN / fanIn)}. */
  private static final double REFERENCE_FAN_IN = 256;

  /**
   * At a higher rate, the scales would drop all columns but the few that happen to separate the
   * rows of a small table.
   */
  private static final double SCALE_RATE_FACTOR = 8;

  private static final double BIAS_RATE_FACTOR = 1.6;

  @Override
  public long parameterCount(ItemShape item, int outputSize) {
    long features = (long) item.size() * featuresPerColumn(item);
    return 6 * features + MlpArchitecture.parameterCount(features, units, outputSize);
  }

  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    addFeatures(layers, item);
    // All features of a column count as one input, and dividing by CLIP has shrunk its variance.
    double fanIn = item.size() / (ColumnFeatures.CLIP * ColumnFeatures.CLIP);
    for (int size : units) {
      layers.add(
          dense(layers, new DenseLayer.Builder(), fanIn)
              .nOut(size)
              .weightInit(new NormalDistribution(0, 1 / Math.sqrt(fanIn)))
              .activation(Activation.SELU)
              .build());
      fanIn = size;
    }
  }

  private static void addFeatures(HiddenLayers layers, ItemShape item) {
    int copies = featuresPerColumn(item);
    if (copies > 1) {
      // DL4J can repeat only pixels, so each column is a channel with one pixel.
      layers.add(
          new FeedForwardToCnnPreProcessor(1, 1, item.size()),
          new Upsampling2D.Builder().size(new int[] {1, copies}).build());
    }
    int features = item.size() * copies;
    layers.add(layers.withRateFactors(scales(features, Activation.TANH), 0, 0).build());
    layers.add(layers.withRateFactors(scales(features, Activation.IDENTITY), 0, 0).build());
    layers.add(
        layers
            .withRateFactors(
                layers.withWeightDecay(scales(features, Activation.IDENTITY)),
                SCALE_RATE_FACTOR,
                BIAS_RATE_FACTOR)
            .build());
  }

  @Override
  public void addForPrediction(SimdNetworkBuilder layers, ItemShape item) {
    if (featuresPerColumn(item) > 1) {
      layers.addRepeat(featuresPerColumn(item));
    }
    layers.addScale(false);
    layers.addActivation(io.trainyard.simd.Activation.TANH);
    layers.addScale(false);
    layers.addScale(false);
    for (int size : units) {
      layers.addDense(size, false);
      layers.addActivation(io.trainyard.simd.Activation.SELU);
    }
  }

  @Override
  public OutputLayer.Builder outputLayer(HiddenLayers layers, OutputLayer.Builder targetLayer) {
    return dense(layers, targetLayer, units.get(units.size() - 1)).weightInit(WeightInit.ZERO);
  }

  @Override
  public double adamBeta2() {
    return 0.95;
  }

  @Override
  public boolean initsFromData() {
    return true;
  }

  @Override
  public float[] initialParameters(Batch sample, ItemShape item, Target target, long seed) {
    return ColumnFeatures.parameters(sample, target, item.size(), featuresPerColumn(item));
  }

  private static int featuresPerColumn(ItemShape item) {
    return Math.max(1, Math.min(MAX_FEATURES_PER_COLUMN, MAX_FEATURES / item.size()));
  }

  static ElementWiseMultiplicationLayer.Builder scales(int features, Activation function) {
    return new ElementWiseMultiplicationLayer.Builder()
        .nIn(features)
        .nOut(features)
        .weightInit(WeightInit.ONES)
        .activation(function);
  }

  private static <B extends BaseLayer.Builder<B>> B dense(
      HiddenLayers layers, B layer, double fanIn) {
    return layers.withRateFactors(
        layers.withDecayAndDropout(layer), Math.sqrt(REFERENCE_FAN_IN / fanIn), BIAS_RATE_FACTOR);
  }
}
