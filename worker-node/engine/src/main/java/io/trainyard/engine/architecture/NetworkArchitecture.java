package io.trainyard.engine.architecture;

import static io.trainyard.contract.run.HyperparameterCatalog.FILTERS;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.network.DescriptionBuilder;
import io.trainyard.engine.network.LayerTraining;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.network.TensorShape;
import io.trainyard.engine.targets.Target;
import java.util.Optional;
import org.deeplearning4j.nn.conf.layers.LSTM;
import org.nd4j.linalg.learning.config.Adam;

/**
 * A recipe for a {@link NetworkDescription}, with what its training needs besides. Each model type
 * implements it as a record of the layers' sizes, and {@link OwnLayersArchitecture} for a user's
 * own layers.
 */
public interface NetworkArchitecture {
  static NetworkArchitecture of(ModelType model, Hyperparameters hyperparameters) {
    return OwnLayersArchitecture.orElse(fromSizes(model, hyperparameters), model, hyperparameters);
  }

  private static NetworkArchitecture fromSizes(ModelType model, Hyperparameters hyperparameters) {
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
    Optional<NetworkArchitecture> usual =
        switch (model) {
          case MLP ->
              Optional.of(
                  TabularRecipe.isUsedBy(hyperparameters)
                      ? fromSizes(model, hyperparameters)
                      : new RecordingHeadArchitecture(hyperparameters.get(UNITS, model)));
          case LSTM ->
              Optional.of(new RecordingLstmArchitecture(hyperparameters.get(UNITS, model)));
          case CNN -> Optional.empty();
        };
    return usual.map(sizes -> OwnLayersArchitecture.orElse(sizes, model, hyperparameters));
  }

  /** Returns the head of a detector, which receives a map of tokens. */
  static NetworkArchitecture forDetection(ModelType model, Hyperparameters hyperparameters) {
    return OwnLayersArchitecture.orElse(
        new DetectionHeadArchitecture(hyperparameters.get(UNITS, model)), model, hyperparameters);
  }

  InputFormat inputFormat();

  /** Returns why the network cannot take items of this shape, or empty if it can. */
  default Optional<ShapeObstacle> obstacle(ItemShape item) {
    return inputFormat().obstacle(item);
  }

  /** Adds the layers that prepare the input. They stay if a user replaces the hidden layers. */
  default void addFrontLayers(DescriptionBuilder layers, ItemShape item) {}

  void addHiddenLayers(DescriptionBuilder layers, ItemShape item);

  /** Returns how the output layer starts and learns. */
  default LayerTraining outputTraining() {
    return LayerTraining.of(LayerTraining.Init.OF_TARGET);
  }

  /** Returns the whole network, with the hyperparameter {@code dropout} as layers. */
  default NetworkDescription describe(ItemShape item, int outputSize, double dropout) {
    DescriptionBuilder layers =
        new DescriptionBuilder(new TensorShape(inputFormat().shape(item)), dropout);
    addFrontLayers(layers, item);
    layers.beginHiddenLayers();
    addHiddenLayers(layers, item);
    return inputFormat() == InputFormat.TOKEN_MAP
        ? layers.buildConvolutional(outputSize)
        : layers.build(outputSize, outputTraining());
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
    return inputFormat() == InputFormat.FLAT ? 50 : 20;
  }
}
