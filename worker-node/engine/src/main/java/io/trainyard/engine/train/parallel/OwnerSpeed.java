package io.trainyard.engine.train.parallel;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Estimates how long the owner of a run needs for a whole batch, and which part of that time is
 * fixed. Half a batch takes more than half the time, especially on many threads. To measure that,
 * the owner now and then trains on a few whole batches, which is called a probe. Not thread-safe.
 */
public final class OwnerSpeed {
  private static final int PROBE_STEPS = 3;
  private static final int STEPS_BETWEEN_PROBES = 600;
  private static final int FIXED_COST_SAMPLES = 15;
  private static final int OVERHEAD_SAMPLES = 5;
  private static final double MAX_FIXED_COST = 0.9;

  /**
   * A larger shard takes so nearly as long as a whole batch that the difference is mostly noise.
   */
  private static final double MAX_INFORMATIVE_FRACTION = 0.65;

  private final int batchSize;
  private final ShardLimits limits;
  private final StepTimeAverage stepTime = new StepTimeAverage();
  private final Deque<Double> wholeBatchNanos = new ArrayDeque<>();
  private final Deque<Double> fixedCosts = new ArrayDeque<>(List.of(0.05, 0.05, 0.05));
  private final Deque<Double> helperOverheads = new ArrayDeque<>(List.of(0.0));
  private int stepsSinceProbe;

  public OwnerSpeed(int batchSize, ShardLimits limits) {
    this.batchSize = batchSize;
    this.limits = limits;
  }

  public void recordWholeBatch(long nanos, long typicalStepNanos) {
    stepTime.add(1, nanos);
    addSample(wholeBatchNanos, (double) typicalStepNanos, PROBE_STEPS);
    if (wholeBatchNanos.size() == PROBE_STEPS) {
      stepsSinceProbe = 0;
    }
  }

  /**
   * Records the owner's shard of a round. Directly after a probe, it also yields a sample of the
   * fixed cost, by solving {@link ShardPlanner#relativeCost} for it.
   */
  public void recordShard(Round round, AdaptiveHelperWorkers.OwnerShard ownerShard) {
    double fraction = round.fraction(0);
    if (wholeBatchNanos.size() == PROBE_STEPS && fraction <= MAX_INFORMATIVE_FRACTION) {
      double relativeCost = ownerShard.typicalStepNanos() / Math.max(1, median(wholeBatchNanos));
      addSample(fixedCosts, (relativeCost - fraction) / (1 - fraction), FIXED_COST_SAMPLES);
    }
    wholeBatchNanos.clear();
    stepsSinceProbe += round.iterations();
    stepTime.add(round.iterations() * planner().relativeCost(fraction), ownerShard.nanos());
  }

  /** Records the time that the owner spends on one helper in one round, apart from waiting. */
  public void recordHelperOverhead(double nanos) {
    addSample(helperOverheads, nanos, OVERHEAD_SAMPLES);
  }

  /**
   * Returns whether the owner should train on the next batch alone. A probe is postponed while
   * helpers could start ahead of the owner, because they would be idle.
   */
  public boolean needsProbe(boolean helpersCanStartAhead) {
    return Double.isNaN(stepTime.nanos())
        || (!helpersCanStartAhead && stepsSinceProbe >= STEPS_BETWEEN_PROBES);
  }

  public double stepNanos() {
    return stepTime.nanos();
  }

  public ShardPlanner planner() {
    double fixedCost = Math.max(0, Math.min(MAX_FIXED_COST, median(fixedCosts)));
    return new ShardPlanner(batchSize, fixedCost, median(helperOverheads), limits);
  }

  private static void addSample(Deque<Double> samples, double value, int maxSamples) {
    samples.add(value);
    if (samples.size() > maxSamples) {
      samples.remove();
    }
  }

  private static double median(Deque<Double> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }
}
