package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.TensorShape;
import io.trainyard.engine.targets.Target;
import java.util.List;

/**
 * The hyperparameter {@code layers}. They replace the hidden layers of the model type, and keep its
 * input and its front layers. They do not keep its initial weights and learning rates, which suit
 * only the usual layers.
 */
public record OwnLayersArchitecture(NetworkArchitecture usual, List<LayerSpec> layers)
    implements NetworkArchitecture {
  /** Returns the usual architecture if the hyperparameters have no layers of their own. */
  static NetworkArchitecture orElse(
      NetworkArchitecture usual, ModelType model, Hyperparameters settings) {
    String text = settings.get(HyperparameterCatalog.LAYERS, model);
    return text.equals(LayerText.AUTO)
        ? usual
        : new OwnLayersArchitecture(usual, LayerText.parse(text));
  }

  @Override
  public InputFormat inputFormat() {
    return usual.inputFormat();
  }

  @Override
  public void addFrontLayers(DescriptionBuilder builder, ItemShape item) {
    usual.addFrontLayers(builder, item);
  }

  @Override
  public void addHiddenLayers(DescriptionBuilder builder, ItemShape item) {
    builder.addAll(layers);
  }

  @Override
  public boolean initsFromData() {
    return whitens() || usual.initsFromData();
  }

  @Override
  public float[] initialParameters(Batch sample, ItemShape item, Target target, long seed) {
    return whitens()
        ? new WhiteningFilters(new TensorShape(inputFormat().shape(item))).parameters(sample)
        : usual.initialParameters(sample, item, target, seed);
  }

  private boolean whitens() {
    return layers.get(0) instanceof LayerSpec.Whiten;
  }

  @Override
  public float labelSmoothing() {
    return usual.labelSmoothing();
  }

  @Override
  public double adamBeta2() {
    return usual.adamBeta2();
  }
}
