package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.LayerTraining;
import io.trainyard.engine.targets.Target;
import java.util.List;

/**
 * The MLP for tables, after RealMLP (Holzmüller et al., 2024; see
 * docs/decisions/0023-tabular-recipe.md). It has frozen {@link ColumnFeatures}, frozen {@link
 * ColumnRelevance} weights, a trainable scale for each feature, and dense layers with SELU whose
 * learning rates depend on their fan-in. Stored models depend on the sizes and activations of these
 * layers.
 */
public record TabularArchitecture(List<Integer> units) implements NetworkArchitecture {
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
  public InputFormat inputFormat() {
    return InputFormat.FLAT;
  }

  @Override
  public void addFrontLayers(DescriptionBuilder layers, ItemShape item) {
    if (featuresPerColumn(item) > 1) {
      layers.add(new LayerSpec.Repeat(featuresPerColumn(item)));
    }
    layers.add(new LayerSpec.Scale(), LayerTraining.fixed());
    layers.add(LayerSpec.Activation.TANH);
    layers.add(new LayerSpec.Scale(), LayerTraining.fixed());
    layers.add(
        new LayerSpec.Scale(),
        LayerTraining.of(LayerTraining.Init.ONES).withRates(SCALE_RATE_FACTOR, BIAS_RATE_FACTOR));
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder layers, ItemShape item) {
    // All features of a column count as one input, and dividing by CLIP has shrunk its variance.
    double fanIn = item.size() / (ColumnFeatures.CLIP * ColumnFeatures.CLIP);
    for (int size : units) {
      layers.add(
          new LayerSpec.Dense(size), withRates(LayerTraining.normal(1 / Math.sqrt(fanIn)), fanIn));
      layers.add(LayerSpec.Activation.SELU);
      fanIn = size;
    }
  }

  @Override
  public LayerTraining outputTraining() {
    return withRates(LayerTraining.of(LayerTraining.Init.ZEROS), units.getLast());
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

  private static LayerTraining withRates(LayerTraining dense, double fanIn) {
    return dense.withRates(Math.sqrt(REFERENCE_FAN_IN / fanIn), BIAS_RATE_FACTOR);
  }
}
