package io.trainyard.engine.train.parallel;

import io.trainyard.engine.train.parallel.AdaptiveWorkers.Division;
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
 * @param fixedPart of a step's time, which a smaller share does not shorten; below 1
 * @param overhead what each helper costs the owner in each round
 */
public record SharePlanner(int batchSize, double fixedPart, double overhead, ShareLimits limits) {
  /** In longer rounds, the workers' networks drift too far apart. */
  public static final int LONGEST = 200;

  /** With {@link StepMerging}, iterations are so quick that a slow link needs more of them. */
  public static final int LONGEST_MERGED = 500;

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
  public record Pace(String worker, double step, double delay) {}

  /** The workers, the owner first, and the time of an iteration with them. */
  public record Plan(List<Pace> workers, Division division, double step) {
    public boolean uses(String worker) {
      return workers.stream().anyMatch(pace -> pace.worker().equals(worker));
    }
  }

  /**
   * Takes the fastest helpers first, and each only if it shortens the round.
   *
   * @param left the iterations that are to be cut into equal rounds
   */
  public Plan plan(Pace owner, List<Pace> helpers, long left, int longest) {
    Plan best = new Plan(List.of(owner), Division.ALONE, owner.step());
    Comparator<Pace> fastest =
        Comparator.comparingDouble(pace -> pace.step() * longest + pace.delay());
    for (Pace helper : helpers.stream().sorted(fastest).toList()) {
      List<Pace> workers = Stream.concat(best.workers().stream(), Stream.of(helper)).toList();
      double rounds =
          Math.max(Math.rint(left / wantedLength(workers)), Math.ceil((double) left / longest));
      Plan next = divide(workers, (int) Math.ceil(left / rounds));
      if (Collections.min(next.division().weights()) >= limits.fewestItems()
          && next.step() * MIN_GAIN < best.step()) {
        best = next;
      }
    }
    return best;
  }

  /**
   * The owner can use spare time for the following batches, but a helper cannot. So if there are
   * any, the owner's share ends early. A small share ends earlier still.
   */
  public Division withSpareTime(Plan plan, long left) {
    int iterations = plan.division().iterations();
    double share = (double) plan.division().weights().get(0) / batchSize;
    double spare = (iterations < left ? SPARE_PART : 0) + Math.max(0, SMALL_SHARE - share);
    if (plan.workers().size() == 1 || spare == 0) {
      return plan.division();
    }
    List<Pace> workers = new ArrayList<>(plan.workers());
    Pace owner = workers.get(0);
    workers.set(
        0,
        new Pace(owner.worker(), owner.step(), owner.delay() + spare * iterations * plan.step()));
    return new Division(iterations, items(workers, iterations));
  }

  /** The time for this part of a batch, in relation to that for a whole one. */
  public double cost(double fraction) {
    return fixedPart + (1 - fixedPart) * fraction;
  }

  /**
   * A helper loses a tenth of a round to its link, the owner half to other work and 2 % to each
   * helper.
   */
  private double wantedLength(List<Pace> workers) {
    double link = workers.stream().skip(1).mapToDouble(Pace::delay).max().orElseThrow();
    double ofOwner = Math.max(2 * workers.get(0).delay(), 50 * overhead);
    double nanos = Math.max(limits.roundSeconds() * 1e9, Math.max(10 * link, ofOwner));
    return Math.max(limits.roundIterations(), nanos * speed(workers) / work(workers));
  }

  private Plan divide(List<Pace> workers, int iterations) {
    List<Integer> items = items(workers, iterations);
    double end = 0;
    for (int i = 0; i < workers.size(); i++) {
      Pace pace = workers.get(i);
      end =
          Math.max(
              end,
              pace.delay() + iterations * pace.step() * cost((double) items.get(i) / batchSize));
    }
    double nanos = end - workers.get(0).delay() + overhead * (workers.size() - 1);
    return new Plan(workers, new Division(iterations, items), nanos / iterations);
  }

  /**
   * The items of a batch with which all end together. However slow the owner is, it keeps a few.
   */
  private List<Integer> items(List<Pace> workers, int iterations) {
    double lostSteps = workers.stream().mapToDouble(pace -> pace.delay() / pace.step()).sum();
    double end = (iterations * work(workers) + lostSteps) / speed(workers);
    double[] wanted =
        workers.stream()
            .skip(1)
            .mapToDouble(pace -> (end - pace.delay()) / (iterations * pace.step()))
            .map(cost -> Math.max(0, batchSize * (cost - fixedPart) / (1 - fixedPart)))
            .toArray();
    double factor = Math.min(1, (batchSize - limits.fewestItems()) / Arrays.stream(wanted).sum());
    int[] items = Arrays.stream(wanted).mapToInt(count -> (int) (count * factor)).toArray();
    return IntStream.concat(
            IntStream.of(batchSize - IntStream.of(items).sum()), IntStream.of(items))
        .boxed()
        .toList();
  }

  private double work(List<Pace> workers) {
    return workers.size() * cost(1.0 / workers.size());
  }

  private static double speed(List<Pace> workers) {
    return workers.stream().mapToDouble(pace -> 1 / pace.step()).sum();
  }
}
