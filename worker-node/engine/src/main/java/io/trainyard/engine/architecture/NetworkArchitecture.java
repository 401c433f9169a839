package io.trainyard.engine.architecture;

import static io.trainyard.contract.run.HyperparameterCatalog.FILTERS;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.targets.Target;
import java.util.Optional;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.nd4j.linalg.learning.config.Adam;

/**
 * The hidden layers of a network. Each model type implements it as a record of the layers' sizes.
 */
public interface NetworkArchitecture {
  static NetworkArchitecture of(ModelType model, Hyperparameters hyperparameters) {
    return switch (model) {
      case MLP ->
          TabularRecipe.isUsedBy(hyperparameters)
              ? new TabularArchitecture(hyperparameters.get(UNITS, model))
              : new MlpArchitecture(hyperparameters.get(UNITS, model));
      case CNN ->
          new CnnArchitecture(
              hyperparameters.get(FILTERS, model), hyperparameters.get(UNITS, model));
      case LSTM -> new LstmArchitecture(hyperparameters.get(UNITS, model));
    };
  }

  /**
   * Returns the architecture for recordings, or empty if the model type cannot take them. An MLP
   * receives their embedding.
   */
  static Optional<NetworkArchitecture> forRecordings(
      ModelType model, Hyperparameters hyperparameters) {
    return switch (model) {
      case MLP ->
          Optional.of(
              TabularRecipe.isUsedBy(hyperparameters)
                  ? of(model, hyperparameters)
                  : new RecordingHeadArchitecture(hyperparameters.get(UNITS, model)));
      case LSTM -> Optional.of(new RecordingLstmArchitecture(hyperparameters.get(UNITS, model)));
      case CNN -> Optional.empty();
    };
  }

  InputFormat inputFormat();

  /** Returns why the network cannot take items of this shape, or empty if it can. */
  default Optional<ShapeObstacle> obstacle(ItemShape item) {
    return inputFormat().obstacle(item);
  }

  /** Counts the parameters, including those of the output layer. */
  long parameterCount(ItemShape item, int outputSize);

  /** Estimates the multiply-adds of the forward pass for one item. */
  default long multiplyAdds(ItemShape item, int outputSize) {
    return parameterCount(item, outputSize);
  }

  void addTo(HiddenLayers layers, ItemShape item);

  /** Configures the target's output layer, which follows the hidden layers. */
  default OutputLayer.Builder outputLayer(HiddenLayers layers, OutputLayer.Builder targetLayer) {
    return layers.withDecayAndDropout(targetLayer);
  }

  /** Returns whether the first layers are initialised from the training items. */
  default boolean initsFromData() {
    return false;
  }

  /** Computes the parameters of those first layers from a sample of the training items. */
  default float[] initialParameters(Batch sample, ItemShape item, Target target, long seed) {
    return new float[0];
  }

  /** Returns the fraction of a one-hot target that training spreads evenly over all classes. */
  default float labelSmoothing() {
    return 0;
  }

  /** Returns the decay of Adam's second moment. */
  default double adamBeta2() {
    return Adam.DEFAULT_ADAM_BETA2_VAR_DECAY;
  }

  /**
   * Returns how many iterations workers train before they average their parameters. It balances the
   * time of the exchange against accuracy; see docs/decisions/0011-helpers.md.
   */
  default int iterationsPerRound() {
    return 20;
  }
}
