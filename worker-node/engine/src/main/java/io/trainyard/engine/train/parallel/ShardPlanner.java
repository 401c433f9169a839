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
 * Chooses the helpers, the shares and the length of a round, so that all results are there when the
 * owner ends its own share. The owner thus computes while the messages travel. Times are in
 * nanoseconds.
 *
 * @param fixedCost of a step's time, which a smaller share does not shorten; below 1
 * @param helperOverheadNanos what each helper costs the owner in each round
 */
public record ShardPlanner(
    int batchSize, double fixedCost, double helperOverheadNanos, ShardLimits limits) {
  /** In longer rounds, the workers' networks drift too far apart. */
  public static final int MAX_ITERATIONS = 200;

  /** With {@link StepMerging}, iterations are so quick that a slow link needs more of them. */
  public static final int MAX_MERGED_ITERATIONS = 500;

  /** Of a round; about as much as the speed of a busy computer varies. */
  private static final double SLACK_FRACTION = 0.2;

  /** An owner with less of a batch adds little, but holds up all others when it is late. */
  private static final double SMALL_OWNER_FRACTION = 0.45;

  /** A smaller gain is within the error of the measurements. */
  private static final double MIN_SPEEDUP = 1.03;

  /**
   * A worker as it was measured.
   *
   * @param step its time for a whole batch
   * @param delay for a helper, both ways of a round's messages; for the owner, its other work
   */
  public record WorkerTiming(String worker, double stepNanos, double delayNanos) {}

  /** The workers, the owner first, and the time of an iteration with them. */
  public record Plan(List<WorkerTiming> workers, Sharding sharding, double stepNanos) {
    public boolean uses(String worker) {
      return workers.stream().anyMatch(timing -> timing.worker().equals(worker));
    }
  }

  /**
   * Takes the fastest helpers first, and each only if it shortens the round.
   *
   * @param iterationsLeft the iterations that are to be cut into equal rounds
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
   * The owner can use spare time for the following batches, but a helper cannot. So if there are
   * any, the owner's share ends early. A small share ends earlier still.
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

  /** The time for this part of a batch, in relation to that for a whole one. */
  public double relativeCost(double fraction) {
    return fixedCost + (1 - fixedCost) * fraction;
  }

  /**
   * A helper loses a tenth of a round to its link, the owner half to other work and 2 % to each
   * helper.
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
      finishNanos =
          Math.max(
              finishNanos,
              timing.delayNanos()
                  + iterations
                      * timing.stepNanos()
                      * relativeCost((double) sizes.get(i) / batchSize));
    }
    double nanos =
        finishNanos - workers.get(0).delayNanos() + helperOverheadNanos * (workers.size() - 1);
    return new Plan(workers, new Sharding(iterations, sizes), nanos / iterations);
  }

  /**
   * The items of a batch with which all end together. However slow the owner is, it keeps a few.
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

  private double costPerIteration(List<WorkerTiming> workers) {
    return workers.size() * relativeCost(1.0 / workers.size());
  }

  private static double throughput(List<WorkerTiming> workers) {
    return workers.stream().mapToDouble(timing -> 1 / timing.stepNanos()).sum();
  }
}
