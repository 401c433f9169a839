package io.trainyard.engine.train;

import io.trainyard.contract.score.Score;
import io.trainyard.engine.train.parallel.BatchMetrics;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Averages iterations into the points of the loss curve. Every iteration belongs to one point, and
 * every epoch ends with a point. A round delivers all its batches at its end, so its time is spread
 * over them. Not thread-safe.
 */
public final class LossCurve {
  /** The usual number of iterations in a point. */
  private static final int DEFAULT_INTERVAL = 10;

  /** A short training uses a shorter interval, so that it still has this many points. */
  private static final int MIN_POINTS = 50;

  /**
   * A chart cannot show points faster, and a small network runs thousands of iterations a second.
   */
  private static final double MIN_SECONDS_PER_POINT = 0.05;

  /** A long training has at least this many points, even if they then come faster. */
  private static final int MIN_POINTS_OF_LONG_TRAINING = 500;

  private static final double SMOOTHING = 0.8;

  private final long iterationsPerEpoch;
  private final boolean endsWithSmallBatch;
  private double roundEnd;
  private double recentSeconds;
  private double recentItems;
  private double secondsPerItem;
  private long remainingItems;
  private int iterations;
  private long items;
  private double loss;
  private double seconds;
  private @Nullable Score scoreSum;
  private long scoredItems;

  /**
   * The means over the items since the previous point.
   *
   * @param age how long before the end of its round the point was reached
   */
  record Point(double loss, @Nullable Score score, double itemsPerSecond, Duration age) {}

  public LossCurve(long trainingItems, int batchSize) {
    long rest = trainingItems % batchSize;
    this.iterationsPerEpoch = (trainingItems + batchSize - 1) / batchSize;
    this.endsWithSmallBatch = rest > 0 && 2 * rest < batchSize;
  }

  long iterationsPerEpoch() {
    return iterationsPerEpoch;
  }

  /** Sets the start of the next round, in seconds on a clock that stops during suspensions. */
  public void startAt(double now) {
    roundEnd = now;
  }

  /** Spreads the time since the previous round over the batches, which are to be added next. */
  public void roundEnded(List<BatchMetrics> batches, double now) {
    roundEnded(batches, now, false);
  }

  /**
   * @param irregular whether helpers' results fall into rounds by chance, so that only the mean of
   *     several rounds shows the speed
   */
  void roundEnded(List<BatchMetrics> batches, double now, boolean irregular) {
    double kept = irregular ? SMOOTHING : 0;
    remainingItems = batches.stream().mapToLong(BatchMetrics::items).sum();
    recentSeconds = kept * recentSeconds + Math.max(0, now - roundEnd);
    recentItems = kept * recentItems + remainingItems;
    secondsPerItem = recentSeconds / recentItems;
    roundEnd = now;
  }

  void add(BatchMetrics batch) {
    iterations++;
    items += batch.items();
    remainingItems -= batch.items();
    loss += batch.loss() * batch.items();
    seconds += secondsPerItem * batch.items();
    Score score = batch.score();
    if (score != null) {
      double before = scoreSum == null ? 0 : scoreSum.value();
      scoreSum = new Score(score.metric(), before + score.value() * batch.items());
      scoredItems += batch.items();
    }
  }

  /**
   * Returns whether a point ends with the batch that was added last.
   *
   * @param inEpoch the number of that batch within its epoch, from 1
   * @param total the iterations of the whole training
   * @param urgent whether it may come sooner than a chart needs it
   */
  boolean isDue(long inEpoch, long total, boolean urgent) {
    long left = iterationsPerEpoch - inEpoch;
    long interval = Math.max(1, Math.min(DEFAULT_INTERVAL, total / MIN_POINTS));
    // The mean of a few items at the end of an epoch would be a spike.
    boolean tooCloseToEnd = 2 * left < interval || (left == 1 && endsWithSmallBatch);
    boolean longEnough =
        urgent
            || seconds >= MIN_SECONDS_PER_POINT
            || iterations >= total / MIN_POINTS_OF_LONG_TRAINING;
    return left == 0 || (inEpoch % interval == 0 && longEnough && !tooCloseToEnd);
  }

  /** Returns whether every added iteration belongs to a point that was taken. */
  boolean isComplete() {
    return iterations == 0;
  }

  Point takePoint() {
    Duration age = Duration.ofNanos(Math.round(remainingItems * secondsPerItem * 1e9));
    Score score =
        scoreSum == null ? null : new Score(scoreSum.metric(), scoreSum.value() / scoredItems);
    Point point = new Point(loss / items, score, items / Math.max(1e-9, seconds), age);
    iterations = 0;
    items = 0;
    loss = 0;
    seconds = 0;
    scoreSum = null;
    scoredItems = 0;
    return point;
  }
}
