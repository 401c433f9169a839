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
  private static final double SPARE_PART = 0.2;

  /** An owner with less of a batch adds little, but holds up all others when it is late. */
  private static final double SMALL_SHARE = 0.45;

  /** A smaller gain is within the error of the measurements. */
  private static final double MIN_GAIN = 1.03;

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
      return workers.stream().anyMatch(pace -> pace.worker().equals(worker));
    }
  }

  /**
   * Takes the fastest helpers first, and each only if it shortens the round.
   *
   * @param left the iterations that are to be cut into equal rounds
   */
  public Plan plan(WorkerTiming owner, List<WorkerTiming> helpers, long left, int longest) {
    Plan best = new Plan(List.of(owner), Sharding.ALONE, owner.stepNanos());
    Comparator<WorkerTiming> fastest =
        Comparator.comparingDouble(pace -> pace.stepNanos() * longest + pace.delayNanos());
    for (WorkerTiming helper : helpers.stream().sorted(fastest).toList()) {
      List<WorkerTiming> workers =
          Stream.concat(best.workers().stream(), Stream.of(helper)).toList();
      double rounds =
          Math.max(Math.rint(left / wantedLength(workers)), Math.ceil((double) left / longest));
      Plan next = divide(workers, (int) Math.ceil(left / rounds));
      if (Collections.min(next.sharding().shardWeights()) >= limits.minShardItems()
          && next.stepNanos() * MIN_GAIN < best.stepNanos()) {
        best = next;
      }
    }
    return best;
  }

  /**
   * The owner can use spare time for the following batches, but a helper cannot. So if there are
   * any, the owner's share ends early. A small share ends earlier still.
   */
  public Sharding withOwnerSlack(Plan plan, long left) {
    int iterations = plan.sharding().iterations();
    double share = (double) plan.sharding().shardWeights().get(0) / batchSize;
    double spare = (iterations < left ? SPARE_PART : 0) + Math.max(0, SMALL_SHARE - share);
    if (plan.workers().size() == 1 || spare == 0) {
      return plan.sharding();
    }
    List<WorkerTiming> workers = new ArrayList<>(plan.workers());
    WorkerTiming owner = workers.get(0);
    workers.set(
        0,
        new WorkerTiming(
            owner.worker(),
            owner.stepNanos(),
            owner.delayNanos() + spare * iterations * plan.stepNanos()));
    return new Sharding(iterations, items(workers, iterations));
  }

  /** The time for this part of a batch, in relation to that for a whole one. */
  public double relativeCost(double fraction) {
    return fixedCost + (1 - fixedCost) * fraction;
  }

  /**
   * A helper loses a tenth of a round to its link, the owner half to other work and 2 % to each
   * helper.
   */
  private double wantedLength(List<WorkerTiming> workers) {
    double link =
        workers.stream().skip(1).mapToDouble(WorkerTiming::delayNanos).max().orElseThrow();
    double ofOwner = Math.max(2 * workers.get(0).delayNanos(), 50 * helperOverheadNanos);
    double nanos = Math.max(limits.minRoundSeconds() * 1e9, Math.max(10 * link, ofOwner));
    return Math.max(limits.roundIterations(), nanos * speed(workers) / work(workers));
  }

  private Plan divide(List<WorkerTiming> workers, int iterations) {
    List<Integer> items = items(workers, iterations);
    double end = 0;
    for (int i = 0; i < workers.size(); i++) {
      WorkerTiming pace = workers.get(i);
      end =
          Math.max(
              end,
              pace.delayNanos()
                  + iterations
                      * pace.stepNanos()
                      * relativeCost((double) items.get(i) / batchSize));
    }
    double nanos = end - workers.get(0).delayNanos() + helperOverheadNanos * (workers.size() - 1);
    return new Plan(workers, new Sharding(iterations, items), nanos / iterations);
  }

  /**
   * The items of a batch with which all end together. However slow the owner is, it keeps a few.
   */
  private List<Integer> items(List<WorkerTiming> workers, int iterations) {
    double lostSteps =
        workers.stream().mapToDouble(pace -> pace.delayNanos() / pace.stepNanos()).sum();
    double end = (iterations * work(workers) + lostSteps) / speed(workers);
    double[] wanted =
        workers.stream()
            .skip(1)
            .mapToDouble(pace -> (end - pace.delayNanos()) / (iterations * pace.stepNanos()))
            .map(cost -> Math.max(0, batchSize * (cost - fixedCost) / (1 - fixedCost)))
            .toArray();
    double factor = Math.min(1, (batchSize - limits.minShardItems()) / Arrays.stream(wanted).sum());
    int[] items = Arrays.stream(wanted).mapToInt(count -> (int) (count * factor)).toArray();
    return IntStream.concat(
            IntStream.of(batchSize - IntStream.of(items).sum()), IntStream.of(items))
        .boxed()
        .toList();
  }

  private double work(List<WorkerTiming> workers) {
    return workers.size() * relativeCost(1.0 / workers.size());
  }

  private static double speed(List<WorkerTiming> workers) {
    return workers.stream().mapToDouble(pace -> 1 / pace.stepNanos()).sum();
  }
}
