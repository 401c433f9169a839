package io.trainyard.engine.train.adaptive;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.merging.LargeSteps;

/**
 * How the steps of a run follow its number of workers. That number is fractional: a worker counts
 * by its speed relative to the fastest one. docs/decisions/0043-adaptive-shares.md has the
 * measurements behind the constants.
 *
 * @param minStepItems the fewest items of a step; the gradient of fewer is mostly noise
 * @param runItems the items of all epochs
 */
public record ScalingRules(
    int batchSize,
    int minStepItems,
    int largeStepItems,
    Steps steps,
    long epochItems,
    long runItems) {
  /**
   * How the steps of a kind of training scale. Each worker pays for a whole optimizer step, so
   * steps shrink slower than the number of workers grows. Each worker then makes fewer steps than
   * one computer would, and they must be longer.
   */
  public enum Steps {
    MUON(1, 0.6, 0.45, 3),
    ADAM(1, 0.6, 0.45, 10),

    /** Half of the step time of an MLP on pictures does not depend on the number of items. */
    LARGE_ADAM(2, 0.6, 0.45, 10),

    /** SGD does not normalize its steps, and could diverge at a higher rate. */
    SGD(1, 1, 0, 10);

    private final double itemsFactor;
    private final double itemsPower;
    private final double ratePower;

    /** Over about how many steps the optimizer averages its gradients. */
    private final int momentumSteps;

    Steps(double itemsFactor, double itemsPower, double ratePower, int momentumSteps) {
      this.itemsFactor = itemsFactor;
      this.itemsPower = itemsPower;
      this.ratePower = ratePower;
      this.momentumSteps = momentumSteps;
    }

    private static Steps of(NetworkLayout layout, Hyperparameters settings) {
      return switch (settings.get(HyperparameterCatalog.OPTIMIZER, layout.model())) {
        case "muon" -> MUON;
        case "adam", "adamw" ->
            layout.model() == ModelType.MLP && layout.classifiesPictures() && !settings.fineTunes()
                ? LARGE_ADAM
                : ADAM;
        default -> SGD;
      };
    }
  }

  /** More workers drift further apart, so they need more rounds. More than these gain nothing. */
  private static final double PREFERRED_ROUNDS_PER_WORKER = 60;

  /** With fewer rounds, the model would lose more than about a point of accuracy. */
  private static final double MIN_ROUNDS_PER_WORKER = 12;

  /** Networks drift apart fastest early on, so the items so far must fill this many rounds. */
  private static final double EARLY_ROUNDS = 3;

  private static final double SETTLING_FRACTION = 0.2;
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
        LargeSteps.items(layout, settings, items),
        Steps.of(layout, settings),
        items,
        items * settings.epochs());
  }

  /** Returns the items of a step of the fastest worker. */
  double stepItems(double workers) {
    double items = steps.itemsFactor * batchSize / Math.pow(workers, steps.itemsPower);
    return Math.max(minStepItems, Math.min(batchSize, items));
  }

  double rateFactor(double workers) {
    return Math.pow(workers, steps.ratePower);
  }

  /**
   * Lowers the factor towards the end of a run whose rate does not decay by itself, because stale
   * results keep the parameters from settling. It ends at its reciprocal.
   *
   * @param left the fraction of the run that is still to come
   */
  static double settled(double rateFactor, double left) {
    return Math.pow(rateFactor, Math.min(1, 2 * left / SETTLING_FRACTION - 1));
  }

  /**
   * Momentum that outlasts a task repeats stale gradients. Together with the delay of the others'
   * results, that would make the parameters oscillate.
   */
  double minSteps(double workers) {
    return Math.max(2, steps.momentumSteps * (1 - 1 / workers));
  }

  double preferredSteps(double workers) {
    return Math.min(MAX_PREFERRED_STEPS, taskSteps(workers, PREFERRED_ROUNDS_PER_WORKER));
  }

  /** Returns the most steps of a task, for a link that cannot carry shorter ones. */
  double maxSteps(double workers) {
    return Math.min(MAX_STEPS, taskSteps(workers, MIN_ROUNDS_PER_WORKER));
  }

  private double taskSteps(double workers, double roundsPerWorker) {
    return Math.max(
        minSteps(workers), roundItems(workers, roundsPerWorker) / stepItems(workers) / workers);
  }

  private double roundItems(double workers, double roundsPerWorker) {
    return Math.min(epochItems / 2.0, runItems / (Math.max(1, workers - 1) * roundsPerWorker));
  }

  /** Returns the most steps of a task after so many items. */
  double earlySteps(double workers, long trainedItems) {
    return Math.max(minSteps(workers), trainedItems / EARLY_ROUNDS / workers / stepItems(workers));
  }

  private double shortestRound(int workers) {
    return minSteps(workers) * workers * stepItems(workers);
  }

  /** Returns the most workers for which the run has enough rounds of the shortest length. */
  public int maxWorkers() {
    int workers = 1;
    while (roundItems(workers + 1, MIN_ROUNDS_PER_WORKER) >= shortestRound(workers + 1)) {
      workers++;
    }
    return workers;
  }
}
