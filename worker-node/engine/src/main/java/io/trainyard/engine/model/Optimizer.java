package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.simd.OptimizerStep;
import java.util.List;
import java.util.Locale;
import org.nd4j.linalg.learning.config.Adam;
import org.nd4j.linalg.learning.config.IUpdater;
import org.nd4j.linalg.learning.config.Nesterovs;
import org.nd4j.linalg.learning.regularization.L2Regularization;
import org.nd4j.linalg.learning.regularization.Regularization;
import org.nd4j.linalg.learning.regularization.WeightDecay;

/** The options of {@link HyperparameterCatalog#OPTIMIZER}. */
enum Optimizer {
  ADAM(2),
  ADAMW(2),
  SGD(1);

  private static final double MOMENTUM = 0.9;

  private final int moments;

  /**
   * @param moments how many numbers it keeps for each parameter between two steps
   */
  Optimizer(int moments) {
    this.moments = moments;
  }

  static Optimizer of(Hyperparameters hyperparameters, ModelType model) {
    return valueOf(
        hyperparameters.get(HyperparameterCatalog.OPTIMIZER, model).toUpperCase(Locale.ROOT));
  }

  int moments() {
    return moments;
  }

  IUpdater updater(double learningRate) {
    return this == SGD ? new Nesterovs(learningRate, MOMENTUM) : new Adam(learningRate);
  }

  /** The same as {@link #updater} and {@link #regularization}, for the fast path. */
  OptimizerStep step(double learningRate, long iteration, double weightDecay, int parts) {
    OptimizerStep.Rule rule =
        this == SGD
            ? new OptimizerStep.Nesterov(MOMENTUM)
            : new OptimizerStep.Adam(
                Adam.DEFAULT_ADAM_BETA1_MEAN_DECAY,
                Adam.DEFAULT_ADAM_BETA2_VAR_DECAY,
                Adam.DEFAULT_ADAM_EPSILON,
                parts);
    return this == ADAMW
        ? new OptimizerStep(rule, learningRate, iteration, 0, weightDecay)
        : new OptimizerStep(rule, learningRate, iteration, weightDecay, 0);
  }

  /**
   * What keeps weights small; biases have none. AdamW subtracts learningRate * weightDecay * weight
   * after Adam's step, the others add weightDecay * weight to the gradient.
   */
  List<Regularization> regularization(double weightDecay) {
    if (weightDecay == 0) {
      return List.of();
    }
    return List.of(
        this == ADAMW ? new WeightDecay(weightDecay, true) : new L2Regularization(weightDecay));
  }
}
