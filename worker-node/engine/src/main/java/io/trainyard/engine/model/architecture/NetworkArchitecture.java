package io.trainyard.engine.model.architecture;

import static io.trainyard.contract.run.HyperparameterCatalog.FILTERS;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.data.item.ItemShape;
import java.util.Optional;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.nd4j.linalg.learning.config.Adam;

/** The layers between input and output. Each model type has a record, with the layers' sizes. */
public interface NetworkArchitecture {
  static NetworkArchitecture of(ModelType model, Hyperparameters chosen) {
    return switch (model) {
      case MLP ->
          TabularRecipe.isUsedBy(chosen)
              ? new TabularArchitecture(chosen.get(UNITS, model))
              : new MlpArchitecture(chosen.get(UNITS, model));
      case CNN -> new CnnArchitecture(chosen.get(FILTERS, model), chosen.get(UNITS, model));
      case LSTM -> new LstmArchitecture(chosen.get(UNITS, model));
    };
  }

  InputFormat inputFormat();

  /** Why the network cannot take items of this shape; empty if it can. */
  default Optional<ShapeObstacle> obstacle(ItemShape item) {
    return inputFormat().obstacle(item);
  }

  /** The number of trainable parameters, with those of the output layer. */
  long parameters(ItemShape item, int outputs);

  /** How often the forward pass of one item multiplies by a parameter, roughly. */
  default long parameterUses(ItemShape item, int outputs) {
    return parameters(item, outputs);
  }

  void addTo(HiddenLayers layers, ItemShape item);

  /** Completes the target's layer, which follows the others. */
  default OutputLayer.Builder outputLayer(HiddenLayers layers, OutputLayer.Builder ofTarget) {
    return layers.withUnits(ofTarget);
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
    return 10;
  }
}
