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
  private static final double LARGEST_FIXED_PART = 0.9;

  /** The time of a larger share differs from that of a whole batch by little more than noise. */
  private static final double LARGEST_TELLING_SHARE = 0.65;

  private final int batchSize;
  private final ShardLimits limits;
  private final StepTimeAverage step = new StepTimeAverage();
  private final Deque<Double> wholeSteps = new ArrayDeque<>();
  private final Deque<Double> fixedParts = new ArrayDeque<>(List.of(0.05, 0.05, 0.05));
  private final Deque<Double> overheads = new ArrayDeque<>(List.of(0.0));
  private int sharedSteps;

  public OwnerSpeed(int batchSize, ShardLimits limits) {
    this.batchSize = batchSize;
    this.limits = limits;
  }

  public void recordWholeBatch(long nanos, long typicalStepNanos) {
    step.add(1, nanos);
    remember(wholeSteps, (double) typicalStepNanos, PROBE_STEPS);
    if (wholeSteps.size() == PROBE_STEPS) {
      sharedSteps = 0;
    }
  }

  public void recordShard(Round round, AdaptiveHelperWorkers.OwnerShard own) {
    double fraction = round.fraction(0);
    if (wholeSteps.size() == PROBE_STEPS && fraction <= LARGEST_TELLING_SHARE) {
      double cost = own.typicalStepNanos() / Math.max(1, median(wholeSteps));
      remember(fixedParts, (cost - fraction) / (1 - fraction), 15);
    }
    wholeSteps.clear();
    sharedSteps += round.iterations();
    step.add(round.iterations() * planner().relativeCost(fraction), own.nanos());
  }

  /** Takes the time that went into one helper's round, without the waiting. */
  public void recordHelperOverhead(double nanos) {
    remember(overheads, nanos, 5);
  }

  /**
   * Whether the owner should learn the next batch alone. It would not while helpers could begin
   * ahead.
   */
  public boolean needsProbe(boolean busy) {
    return Double.isNaN(step.nanos()) || (!busy && sharedSteps >= STEPS_BETWEEN_PROBES);
  }

  public double stepNanos() {
    return step.nanos();
  }

  public ShardPlanner planner() {
    double fixedPart = Math.max(0, Math.min(LARGEST_FIXED_PART, median(fixedParts)));
    return new ShardPlanner(batchSize, fixedPart, median(overheads), limits);
  }

  private static void remember(Deque<Double> latest, double value, int most) {
    latest.add(value);
    if (latest.size() > most) {
      latest.remove();
    }
  }

  private static double median(Deque<Double> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }
}
