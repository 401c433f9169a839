package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.targets.Target;
import java.util.List;
import org.deeplearning4j.nn.conf.distribution.NormalDistribution;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;

/**
 * The MLP that follows the random convolutions of recordings: a frozen layer that standardises each
 * feature and clips it with tanh, and dense layers. Stored models depend on these layers.
 */
record RecordingHeadArchitecture(List<Integer> units) implements NetworkArchitecture {
  /** A feature saturates at this many standard deviations from its mean. */
  private static final double CLIP = 3;

  /** A feature that varies less has only rounding noise, and is set to 0. */
  private static final double MIN_DEVIATION = 1e-4;

  /**
   * The first weights start small: few items train only a few of their directions, and the initial
   * values in all others remain as noise.
   */
  private static final double FIRST_LAYER_INIT_SCALE = 0.15;

  @Override
  public InputFormat inputFormat() {
    return InputFormat.FLAT;
  }

  @Override
  public long parameterCount(ItemShape item, int outputSize) {
    return 2L * item.size() + MlpArchitecture.parameterCount(item.size(), units, outputSize);
  }

  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    layers.add(
        layers
            .withRateFactors(TabularArchitecture.scales(item.size(), Activation.TANH), 0, 0)
            .build());
    layers.add(
        layers
            .withDecayAndDropout(new DenseLayer.Builder())
            .nOut(units.get(0))
            .weightInit(new NormalDistribution(0, FIRST_LAYER_INIT_SCALE / Math.sqrt(item.size())))
            .build());
    layers.addDense(units.subList(1, units.size()), WeightInit.RELU);
  }

  /**
   * With far more features than items, any labels can be separated. Smoothed targets keep the
   * logits finite, so that every item keeps its influence, as in a ridge regression.
   */
  @Override
  public float labelSmoothing() {
    return 0.2f;
  }

  @Override
  public int iterationsPerRound() {
    return 50;
  }

  @Override
  public boolean initsFromData() {
    return true;
  }

  @Override
  public float[] initialParameters(Batch sample, ItemShape item, Target target, long seed) {
    int size = item.size();
    float[] parameters = new float[2 * size];
    for (int feature = 0; feature < size; feature++) {
      double sum = 0;
      double squares = 0;
      for (int i = 0; i < sample.items(); i++) {
        double value = sample.features()[i * size + feature];
        sum += value;
        squares += value * value;
      }
      double mean = sum / sample.items();
      double deviation = Math.sqrt(Math.max(0, squares / sample.items() - mean * mean));
      double weight = deviation < MIN_DEVIATION ? 0 : 1 / (CLIP * deviation);
      parameters[feature] = (float) weight;
      parameters[size + feature] = (float) (-mean * weight);
    }
    return parameters;
  }
}
