package io.trainyard.engine.train.parallel;

import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers.Sharding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the helpers, the shard sizes and the length of a round, so that the helpers' results
 * arrive just when the owner finishes its own shard. The owner thus computes while the messages
 * travel.
 *
 * <p>A worker is expected to finish after {@code delayNanos + iterations * stepNanos *
 * relativeCost(fraction)}, where {@code fraction} is its part of each batch.
 *
 * @param fixedCost the fraction of a step's time that a smaller shard does not shorten; below 1
 * @param helperOverheadNanos the time that the owner spends on each helper in each round
 */
public record ShardPlanner(
    int batchSize, double fixedCost, double helperOverheadNanos, ShardLimits limits) {
  /** In longer rounds, the workers' networks drift too far apart. */
  public static final int MAX_ITERATIONS = 200;

  /** With {@link StepMerging}, iterations are so quick that a slow link needs more of them. */
  public static final int MAX_MERGED_ITERATIONS = 500;

  /**
   * The owner plans to finish early by this fraction of a round, which is about how much the speed
   * of a busy computer varies.
   */
  private static final double SLACK_FRACTION = 0.2;

  /** An owner with a smaller fraction of a batch adds little, but delays everyone if it is late. */
  private static final double SMALL_OWNER_FRACTION = 0.45;

  /**
   * A helper must speed up the round by this factor. A smaller gain is within the measurement
   * error.
   */
  private static final double MIN_SPEEDUP = 1.03;

  /**
   * The measured times of a worker.
   *
   * @param stepNanos its time for a whole batch
   * @param delayNanos for a helper, the time that a round's messages take in both directions; for
   *     the owner, the time of its other work before it begins
   */
  public record WorkerTiming(String worker, double stepNanos, double delayNanos) {}

  /**
   * A possible round.
   *
   * @param workers the worker of each shard, starting with the owner
   * @param stepNanos the expected time per iteration with these workers
   */
  public record Plan(List<WorkerTiming> workers, Sharding sharding, double stepNanos) {
    public boolean uses(String worker) {
      return workers.stream().anyMatch(timing -> timing.worker().equals(worker));
    }
  }

  /**
   * Adds helpers greedily, the fastest first. A helper is used only if it shortens the round and no
   * shard becomes too small.
   *
   * @param iterationsLeft the iterations that are to be cut into rounds of equal length
   */
  public Plan plan(
      WorkerTiming owner, List<WorkerTiming> helpers, long iterationsLeft, int maxIterations) {
    Plan best = new Plan(List.of(owner), Sharding.ALONE, owner.stepNanos());
    Comparator<WorkerTiming> fastestFirst =
        Comparator.comparingDouble(
            timing -> timing.stepNanos() * maxIterations + timing.delayNanos());
    for (WorkerTiming helper : helpers.stream().sorted(fastestFirst).toList()) {
      List<WorkerTiming> workers =
          Stream.concat(best.workers().stream(), Stream.of(helper)).toList();
      double rounds =
          Math.max(
              Math.rint(iterationsLeft / preferredIterations(workers)),
              Math.ceil((double) iterationsLeft / maxIterations));
      Plan candidate = planFor(workers, (int) Math.ceil(iterationsLeft / rounds));
      if (Collections.min(candidate.sharding().shardWeights()) >= limits.minShardItems()
          && candidate.stepNanos() * MIN_SPEEDUP < best.stepNanos()) {
        best = candidate;
      }
    }
    return best;
  }

  /**
   * Shrinks the owner's shard so that it finishes early. The owner can fill spare time with the
   * batches after the round, if there are any, whereas a helper would be idle. An owner with a
   * small shard finishes earlier still.
   */
  public Sharding withOwnerSlack(Plan plan, long iterationsLeft) {
    int iterations = plan.sharding().iterations();
    double ownerFraction = (double) plan.sharding().shardWeights().get(0) / batchSize;
    double slack =
        (iterations < iterationsLeft ? SLACK_FRACTION : 0)
            + Math.max(0, SMALL_OWNER_FRACTION - ownerFraction);
    if (plan.workers().size() == 1 || slack == 0) {
      return plan.sharding();
    }
    List<WorkerTiming> workers = new ArrayList<>(plan.workers());
    WorkerTiming owner = workers.get(0);
    workers.set(
        0,
        new WorkerTiming(
            owner.worker(),
            owner.stepNanos(),
            owner.delayNanos() + slack * iterations * plan.stepNanos()));
    return new Sharding(iterations, shardSizes(workers, iterations));
  }

  /** Returns the time for this fraction of a batch, divided by the time for a whole batch. */
  public double relativeCost(double fraction) {
    return fixedCost + (1 - fixedCost) * fraction;
  }

  /**
   * Returns a length at which a helper spends at most 10 % of the round on its messages, and the
   * owner at most 50 % on other work and 2 % on each helper.
   */
  private double preferredIterations(List<WorkerTiming> workers) {
    double slowestLinkNanos =
        workers.stream().skip(1).mapToDouble(WorkerTiming::delayNanos).max().orElseThrow();
    double minNanosForOwner = Math.max(2 * workers.get(0).delayNanos(), 50 * helperOverheadNanos);
    double nanos =
        Math.max(limits.minRoundSeconds() * 1e9, Math.max(10 * slowestLinkNanos, minNanosForOwner));
    return Math.max(
        limits.roundIterations(), nanos * throughput(workers) / costPerIteration(workers));
  }

  private Plan planFor(List<WorkerTiming> workers, int iterations) {
    List<Integer> sizes = shardSizes(workers, iterations);
    double finishNanos = 0;
    for (int i = 0; i < workers.size(); i++) {
      WorkerTiming timing = workers.get(i);
      double cost = relativeCost((double) sizes.get(i) / batchSize);
      finishNanos =
          Math.max(finishNanos, timing.delayNanos() + iterations * timing.stepNanos() * cost);
    }
    double nanos =
        finishNanos - workers.get(0).delayNanos() + helperOverheadNanos * (workers.size() - 1);
    return new Plan(workers, new Sharding(iterations, sizes), nanos / iterations);
  }

  /**
   * Returns how many items of a batch each worker needs so that all finish together. The owner
   * keeps a few items, however slow it is.
   */
  private List<Integer> shardSizes(List<WorkerTiming> workers, int iterations) {
    double lostSteps =
        workers.stream().mapToDouble(timing -> timing.delayNanos() / timing.stepNanos()).sum();
    double finishNanos = (iterations * costPerIteration(workers) + lostSteps) / throughput(workers);
    double[] idealSizes =
        workers.stream()
            .skip(1)
            .mapToDouble(
                timing -> (finishNanos - timing.delayNanos()) / (iterations * timing.stepNanos()))
            .map(cost -> Math.max(0, batchSize * (cost - fixedCost) / (1 - fixedCost)))
            .toArray();
    double scale =
        Math.min(1, (batchSize - limits.minShardItems()) / Arrays.stream(idealSizes).sum());
    int[] sizes = Arrays.stream(idealSizes).mapToInt(size -> (int) (size * scale)).toArray();
    return IntStream.concat(
            IntStream.of(batchSize - IntStream.of(sizes).sum()), IntStream.of(sizes))
        .boxed()
        .toList();
  }

  /**
   * Returns the work of all shards in one iteration, in whole-batch steps. Each worker pays the
   * fixed cost.
   */
  private double costPerIteration(List<WorkerTiming> workers) {
    return workers.size() * relativeCost(1.0 / workers.size());
  }

  /** Returns how many whole-batch steps the workers do together in a nanosecond. */
  private static double throughput(List<WorkerTiming> workers) {
    return workers.stream().mapToDouble(timing -> 1 / timing.stepNanos()).sum();
  }
}
