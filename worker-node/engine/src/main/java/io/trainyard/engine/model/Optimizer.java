package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.Sgd;
import io.trainyard.simd.optimizer.UpdateRule;
import java.util.List;
import java.util.Locale;
import org.nd4j.linalg.learning.config.Adam;
import org.nd4j.linalg.learning.config.IUpdater;
import org.nd4j.linalg.learning.config.Nesterovs;
import org.nd4j.linalg.learning.regularization.L2Regularization;
import org.nd4j.linalg.learning.regularization.Regularization;
import org.nd4j.linalg.learning.regularization.WeightDecay;

/**
 * The options of {@link HyperparameterCatalog#OPTIMIZER}: Adam, AdamW, Muon, and SGD with Nesterov
 * momentum. This enum only configures them, for DL4J and for the fast path, where {@link
 * OptimizerStep} describes the update.
 */
enum Optimizer {
  ADAM(2),
  ADAMW(2),

  /**
   * It is AdamW for DL4J, and for the parameters that {@link NetworkConfiguration#update} does not
   * give to Muon.
   */
  MUON(2),

  SGD(1);

  private static final double MOMENTUM = 0.9;

  private final int momentCount;

  /** The count is the number of floats that the optimizer's state has for each parameter. */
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
   * Returns DL4J's form of this optimizer for one layer.
   *
   * @param rateFactor the factor of the layer's learning rate. SGD caps it at 1: its steps grow
   *     with the gradient and would explode, whereas Adam's have the size of the rate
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

  /** Returns the fast path's equivalent of {@link #updater} and {@link #regularization}. */
  OptimizerStep step(
      Computation.StepSettings settings,
      double beta2,
      long iteration,
      double weightDecay,
      List<OptimizerStep.Group> groups) {
    return new OptimizerStep(
        rule(beta2, settings.shardsPerBatch()),
        settings.learningRate(),
        iteration,
        decouplesDecay() ? 0 : weightDecay,
        decouplesDecay() ? weightDecay : 0,
        groups,
        settings.batchWeight());
  }

  private UpdateRule rule(double beta2, double shardsPerBatch) {
    return this == SGD
        ? new Sgd(MOMENTUM)
        : new io.trainyard.simd.optimizer.Adam(
            Adam.DEFAULT_ADAM_BETA1_MEAN_DECAY, beta2, Adam.DEFAULT_ADAM_EPSILON, shardsPerBatch);
  }

  private boolean decouplesDecay() {
    return this == ADAMW || this == MUON;
  }

  /**
   * Returns DL4J's form of the weight decay. Biases do not get it, except in {@link
   * LoraComputation}. AdamW subtracts {@code learningRate * weightDecay * weight} after Adam's
   * step; the others add {@code weightDecay * weight} to the gradient.
   */
  List<Regularization> regularization(double weightDecay) {
    if (weightDecay == 0) {
      return List.of();
    }
    return List.of(
        decouplesDecay() ? new WeightDecay(weightDecay, true) : new L2Regularization(weightDecay));
  }
}
