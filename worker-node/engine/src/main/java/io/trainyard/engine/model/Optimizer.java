package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.simd.optimizer.OptimizerStep;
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

  private final int momentCount;

  /**
   * @param momentCount how many numbers it keeps for each parameter between two steps
   */
  Optimizer(int momentCount) {
    this.momentCount = momentCount;
  }

  static Optimizer of(Hyperparameters hyperparameters, ModelType model) {
    return valueOf(
        hyperparameters.get(HyperparameterCatalog.OPTIMIZER, model).toUpperCase(Locale.ROOT));
  }

  int momentCount() {
    return momentCount;
  }

  /**
   * @param rateFactor of a layer's rate. Adam's steps have the size of the rate, whatever the
   *     gradient; those of SGD grow with it, and would explode with a factor above 1
   */
  IUpdater updater(double learningRate, double rateFactor, double beta2) {
    return this == SGD
        ? new Nesterovs(learningRate * Math.min(1, rateFactor), MOMENTUM)
        : new Adam(
            learningRate * rateFactor,
            Adam.DEFAULT_ADAM_BETA1_MEAN_DECAY,
            beta2,
            Adam.DEFAULT_ADAM_EPSILON);
  }

  /** The same as {@link #updater} and {@link #regularization}, for the fast path. */
  OptimizerStep step(
      Computation.StepSettings settings,
      double beta2,
      long iteration,
      double weightDecay,
      List<OptimizerStep.Group> groups) {
    return new OptimizerStep(
        rule(beta2, settings.shardCount()),
        settings.learningRate(),
        iteration,
        decouplesDecay() ? 0 : weightDecay,
        decouplesDecay() ? weightDecay : 0,
        groups,
        settings.gradientScale());
  }

  private OptimizerStep.Rule rule(double beta2, double shardCount) {
    return this == SGD
        ? new OptimizerStep.Nesterov(MOMENTUM)
        : new OptimizerStep.Adam(
            Adam.DEFAULT_ADAM_BETA1_MEAN_DECAY, beta2, Adam.DEFAULT_ADAM_EPSILON, shardCount);
  }

  private boolean decouplesDecay() {
    return this == ADAMW;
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
        decouplesDecay() ? new WeightDecay(weightDecay, true) : new L2Regularization(weightDecay));
  }
}
