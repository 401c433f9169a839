package io.trainyard.engine.train.adaptive;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Sizes the tasks of a run's workers by their measured speeds, so that all take about equally long.
 * In one such round, each worker reports once. Rounds are as short as the link allows, because
 * short ones give the better model. Not thread-safe.
 */
public final class Pace {
  /** Rounds grow while the workers lose more than this fraction of their time, and else shrink. */
  private static final double TOLERATED_LOSS = 0.06;

  /** With this limit, one bad link among many does not lengthen the rounds of all. */
  private static final double MAX_COUNTED_LOSS = 0.3;

  /** The change of a round's length, for each unit of lost time. */
  private static final double GROWTH = 1.5;

  /** Each report multiplies the worker's earlier measurements by this. */
  private static final double DECAY = 0.8;

  /** A new worker is taken to be this much slower than the fastest, as its code is not compiled. */
  private static final double FIRST_SPEED = 0.3;

  private final ScalingRules rules;
  private final Map<String, Worker> workers = new HashMap<>();
  private long mergedItems;

  /** The length of a round, relative to the preferred one. */
  private double stretch = 1;

  private static final class Worker {
    double items;
    double busyNanos;
    double lostNanos;
    long mergedAtLastReport;

    double speed() {
      return items / Math.max(1, busyNanos);
    }

    double throughput() {
      return items / Math.max(1, busyNanos + lostNanos);
    }
  }

  /**
   * The size of a task.
   *
   * @param rateFactor multiplies the run's learning rate
   * @param roundItems the items on which all workers train meanwhile
   */
  public record TaskSize(int items, int steps, double rateFactor, double roundItems) {}

  /**
   * What a worker reports with the result of a task.
   *
   * @param lostNanos the time that a helper has waited for the owner, or the owner has served them
   */
  public record Report(int items, long busyNanos, long lostNanos) {
    /** A helper that has missed a large step counts as slower, so that it is in time for others. */
    public Report late() {
      return new Report(Math.ceilDiv(items, 2), busyNanos, lostNanos);
    }
  }

  public Pace(ScalingRules rules) {
    this.rules = rules;
  }

  /** Counts items that the owner has trained on alone, also in earlier attempts. */
  public void addSolo(long items) {
    mergedItems += items;
  }

  public TaskSize sizeFor(String name) {
    Worker worker = workers.computeIfAbsent(name, id -> newWorker());
    double count = effectiveWorkers();
    double speed = worker.items == 0 ? FIRST_SPEED : worker.speed() / max(Worker::speed);
    double stepItems = rules.stepItems(count);
    double steps =
        Math.min(rules.earlySteps(count, mergedItems), stretch * rules.preferredSteps(count));
    int items = (int) Math.max(rules.minStepItems(), speed * steps * stepItems);
    int ownSteps = (int) Math.max(1, Math.min(Math.round(steps), items / rules.minStepItems()));
    return new TaskSize(
        items,
        Math.max(ownSteps, (items + rules.batchSize() - 1) / rules.batchSize()),
        rules.rateFactor(count),
        count * steps * stepItems);
  }

  /** Returns a worker's part of a large step that so many share, in equal times. */
  public TaskSize shareOfLargeStep(String name, int count) {
    Worker worker = workers.computeIfAbsent(name, id -> newWorker());
    long measured = workers.values().stream().filter(each -> each.items > 0).count();
    double speed = worker.items == 0 ? FIRST_SPEED : worker.speed() * measured / sum(Worker::speed);
    return gradientTask((int) (speed * rules.largeStepItems() / count));
  }

  /** A task of gradients has no learning rates, and its steps are only batches. */
  public TaskSize gradientTask(int wantedItems) {
    int items = Math.max(rules.minStepItems(), wantedItems);
    return new TaskSize(items, Math.ceilDiv(items, rules.batchSize()), 1, items);
  }

  private Worker newWorker() {
    Worker worker = new Worker();
    worker.mergedAtLastReport = mergedItems;
    return worker;
  }

  /**
   * Records a result, and returns its weight in the shared parameters. That is the worker's share
   * of the items, or less if the result is unusually stale.
   */
  public double record(String name, Report report) {
    Worker worker = workers.computeIfAbsent(name, id -> newWorker());
    worker.items = DECAY * worker.items + report.items();
    worker.busyNanos = DECAY * worker.busyNanos + report.busyNanos();
    worker.lostNanos = DECAY * worker.lostNanos + report.lostNanos();
    mergedItems += report.items();
    double fresh = 2.0 * report.items() / (mergedItems - worker.mergedAtLastReport);
    worker.mergedAtLastReport = mergedItems;
    adaptRounds(report);
    return Math.min(shareOf(name), fresh);
  }

  private void adaptRounds(Report report) {
    double lost =
        (double) report.lostNanos() / Math.max(1, report.busyNanos() + report.lostNanos());
    stretch *=
        Math.exp(GROWTH * (Math.min(MAX_COUNTED_LOSS, lost) - TOLERATED_LOSS) / workers.size());
    stretch = Math.max(1, Math.min(maxStretch(), stretch));
  }

  private double maxStretch() {
    return rules.maxSteps(effectiveWorkers()) / rules.preferredSteps(effectiveWorkers());
  }

  public void remove(String name) {
    workers.remove(name);
  }

  /** Returns the worker's fraction of all items, or 0 before its first result. */
  public double shareOf(String name) {
    Worker worker = workers.get(name);
    return worker == null || worker.items == 0 ? 0 : worker.throughput() / sum(Worker::throughput);
  }

  public double itemsPerSecondOf(String name) {
    return shareOf(name) * sum(Worker::throughput) * 1e9;
  }

  /** Returns the fraction of its time that a worker has recently lost. */
  public double lossOf(String name) {
    Worker worker = workers.get(name);
    return worker == null ? 0 : worker.lostNanos / Math.max(1, worker.busyNanos + worker.lostNanos);
  }

  /** Returns whether rounds are longer than preferred, so that messages should be small. */
  public boolean isStretched() {
    return stretch > 1.2;
  }

  public boolean isAtLongestRounds() {
    return isStretched() && stretch > 0.9 * maxStretch();
  }

  /** Counts each worker by its throughput relative to the best one. */
  public double effectiveWorkers() {
    double best = max(Worker::throughput);
    return best == 0 ? 1 : sum(Worker::throughput) / best;
  }

  private double sum(ToDoubleFunction<Worker> value) {
    return workers.values().stream().mapToDouble(value).sum();
  }

  private double max(ToDoubleFunction<Worker> value) {
    return workers.values().stream().mapToDouble(value).max().orElse(0);
  }
}
