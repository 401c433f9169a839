package io.trainyard.engine.train;

/**
 * The progress within the current epoch.
 *
 * @param items the number of items trained on, which is also the position in the epoch's data,
 *     because their order depends only on seed and epoch
 * @param loss the sum of the losses of these items
 * @param seconds the time spent on training, without suspensions
 */
public record EpochProgress(long iterations, long items, double loss, double seconds) {
  static final EpochProgress NONE = new EpochProgress(0, 0, 0, 0);

  public EpochProgress {
    if (iterations < 0 || items < iterations) {
      throw new IllegalArgumentException(items + " items in " + iterations + " iterations");
    }
    if (!Double.isFinite(loss) || !(seconds >= 0 && seconds < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("a loss of " + loss + " in " + seconds + " seconds");
    }
  }

  EpochProgress plusBatch(int batchSize, double batchLoss) {
    return new EpochProgress(
        iterations + 1, items + batchSize, loss + batchLoss * batchSize, seconds);
  }

  EpochProgress withSeconds(double totalSeconds) {
    return new EpochProgress(iterations, items, loss, totalSeconds);
  }

  public double meanLoss() {
    return items == 0 ? 0 : loss / items;
  }
}
