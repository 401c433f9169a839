package io.trainyard.engine.train.parallel;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Measures how fast the owner of a run would be alone. Half a batch takes more than half the time,
 * the more so on many threads, so it learns a few whole batches now and then. Not thread-safe.
 */
public final class OwnerSpeed {
  private static final int PROBE_STEPS = 3;
  private static final int STEPS_BETWEEN_PROBES = 600;
  private static final double MAX_FIXED_COST = 0.9;

  /** The time of a larger share differs from that of a whole batch by little more than noise. */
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

  public void recordShard(Round round, AdaptiveHelperWorkers.OwnerShard ownerShard) {
    double fraction = round.fraction(0);
    if (wholeBatchNanos.size() == PROBE_STEPS && fraction <= MAX_INFORMATIVE_FRACTION) {
      double relativeCost = ownerShard.typicalStepNanos() / Math.max(1, median(wholeBatchNanos));
      addSample(fixedCosts, (relativeCost - fraction) / (1 - fraction), 15);
    }
    wholeBatchNanos.clear();
    stepsSinceProbe += round.iterations();
    stepTime.add(round.iterations() * planner().relativeCost(fraction), ownerShard.nanos());
  }

  /** Takes the time that went into one helper's round, without the waiting. */
  public void recordHelperOverhead(double nanos) {
    addSample(helperOverheads, nanos, 5);
  }

  /**
   * Whether the owner should learn the next batch alone. It would not while helpers could begin
   * ahead.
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
