package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.LayerTraining;
import io.trainyard.engine.targets.Target;
import java.util.List;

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
  public void addFrontLayers(DescriptionBuilder layers, ItemShape item) {
    layers.add(new LayerSpec.Scale(), LayerTraining.fixed());
    layers.add(LayerSpec.Activation.TANH);
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    MlpArchitecture.addDense(
        layers, units, LayerTraining.normal(FIRST_LAYER_INIT_SCALE / Math.sqrt(item.size())));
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
