package io.trainyard.engine.train.adaptive;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;

/**
 * How the steps of a run follow its number of workers. That number is fractional: a worker counts
 * by its speed relative to the fastest one. docs/decisions/0043-adaptive-shares.md has the
 * measurements behind the constants.
 *
 * @param minStepItems the fewest items of a step; the gradient of fewer is mostly noise
 * @param cheapItems whether a step's time depends so little on its items that it should be large
 * @param momentumSteps over about how many steps the optimizer averages its gradients
 * @param runItems the items of all epochs
 */
public record ScalingRules(
    int batchSize, int minStepItems, boolean cheapItems, int momentumSteps, long epochItems, long runItems) {
  /** Each worker pays for a whole optimizer step, so steps shrink slower than workers grow. */
  private static final double STEP_ITEMS_POWER = 0.6;

  private static final double RATE_POWER = 0.45;

  /** More workers drift further apart, so they need more rounds. More than these gain nothing. */
  private static final double PREFERRED_ROUNDS_PER_WORKER = 30;

  /** With fewer rounds, the model would lose more than about a point of accuracy. */
  private static final double MIN_ROUNDS_PER_WORKER = 12;

  /** Muon's momentum decays faster than that of Adam and SGD. */
  private static final int MUON_STEPS = 3;

  private static final int MOMENTUM_STEPS = 10;

  private static final int MAX_PREFERRED_STEPS = 20;
  private static final int MAX_STEPS = 200;

  public static ScalingRules of(TrainingJob job) {
    Hyperparameters settings = job.hyperparameters();
    NetworkLayout layout = job.layout();
    long items = job.training().items();
    int batchSize = (int) Math.min(settings.batchSize(), items);
    int minItems = layout.description().has(LayerSpec.BatchNorm.class) ? 16 : 2;
    return new ScalingRules(
        batchSize,
        Math.min(batchSize, minItems),
        layout.model() == ModelType.MLP && layout.classifiesPictures() && !settings.fineTunes(),
        settings.get(HyperparameterCatalog.OPTIMIZER, layout.model()).equals("muon") ? MUON_STEPS : MOMENTUM_STEPS,
        items,
        items * settings.epochs());
  }

  /** Returns the items of a step of the fastest worker. */
  double stepItems(double workers) {
    double items = (cheapItems ? 2 : 1) * batchSize / Math.pow(workers, STEP_ITEMS_POWER);
    return Math.max(minStepItems, Math.min(batchSize, items));
  }

  /** A worker makes fewer steps than a single computer would, so they must be longer. */
  double rateFactor(double workers) {
    return Math.pow(workers, RATE_POWER);
  }

  /**
   * Momentum that outlasts a task repeats stale gradients. Together with the delay of the others'
   * results, that would make the parameters oscillate.
   */
  double minSteps(double workers) {
    return Math.max(2, momentumSteps * (1 - 1 / workers));
  }

  double preferredSteps(double workers) {
    return Math.min(MAX_PREFERRED_STEPS, steps(workers, PREFERRED_ROUNDS_PER_WORKER));
  }

  /** Returns the most steps of a task, for a link that cannot carry shorter ones. */
  double maxSteps(double workers) {
    return Math.min(MAX_STEPS, steps(workers, MIN_ROUNDS_PER_WORKER));
  }

  private double steps(double workers, double roundsPerWorker) {
    return Math.max(minSteps(workers), roundItems(workers, roundsPerWorker) / stepItems(workers) / workers);
  }

  private double roundItems(double workers, double roundsPerWorker) {
    return Math.min(epochItems / 2.0, runItems / (Math.max(1, workers - 1) * roundsPerWorker));
  }

  /** Returns the most workers for which the run has enough rounds of the shortest length. */
  public int maxWorkers() {
    int workers = 1;
    while (roundItems(workers + 1, MIN_ROUNDS_PER_WORKER)
        >= minSteps(workers + 1) * (workers + 1) * stepItems(workers + 1)) {
      workers++;
    }
    return workers;
  }
}
