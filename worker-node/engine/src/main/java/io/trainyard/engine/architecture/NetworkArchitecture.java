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

/** The layers between input and output. Each model type has a record, with the layers' sizes. */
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
   * The same for recordings, of which an MLP receives the embedding; empty if it cannot learn them.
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

  /** Why the network cannot take items of this shape; empty if it can. */
  default Optional<ShapeObstacle> obstacle(ItemShape item) {
    return inputFormat().obstacle(item);
  }

  /** The number of trainable parameters, with those of the output layer. */
  long parameterCount(ItemShape item, int outputSize);

  /** How often the forward pass of one item multiplies by a parameter, roughly. */
  default long multiplyAdds(ItemShape item, int outputSize) {
    return parameterCount(item, outputSize);
  }

  void addTo(HiddenLayers layers, ItemShape item);

  /** Completes the target's layer, which follows the others. */
  default OutputLayer.Builder outputLayer(HiddenLayers layers, OutputLayer.Builder targetLayer) {
    return layers.withDecayAndDropout(targetLayer);
  }

  /** Whether it starts with layers that are fitted to the training items before the first step. */
  default boolean initsFromData() {
    return false;
  }

  /** The parameters of these layers, for a sample of the training items. */
  default float[] initialParameters(Batch sample, ItemShape item, Target target, long seed) {
    return new float[0];
  }

  /** The share of an item's label that is spread evenly over all classes while it is learned. */
  default float labelSmoothing() {
    return 0;
  }

  /** The share of its mean square that Adam keeps in each step. */
  default double adamBeta2() {
    return Adam.DEFAULT_ADAM_BETA2_VAR_DECAY;
  }

  /**
   * For how many iterations several workers learn before they average their parameters. Balances
   * the time that this takes against accuracy; see docs/decisions/0011-helpers.md.
   */
  default int iterationsPerRound() {
    return 20;
  }
}
