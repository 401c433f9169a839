package io.trainyard.engine.train.folds;

import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;

/**
 * Cuts a cross-validation into segments, whose length depends only on the job and never on measured
 * time. A position counts the iterations of the fold with the most training items; a fold with
 * fewer items skips some positions. Costs are estimated in multiply-adds of the forward pass.
 *
 * @param items the number of training items of the largest fold
 * @param length the most iterations that a segment has
 */
record FoldPlan(long items, int batchSize, long length) {
  /** A job should cost at least this, which is about half a second on one core. */
  private static final double COST_OF_JOB = 2.5e9;

  /** Building a network and sending it should take at most a tenth of a job. */
  private static final double COST_OF_JOB_PER_PARAMETER = 10_000;

  /** A job of this cost outlasts sending a fold's state over Wi-Fi and back. */
  private static final double COST_OF_LINK_PER_PARAMETER = 100_000;

  private static final double COST_OF_OPTIMIZER = 10;
  private static final double COST_OF_ITERATION = 1e6;

  static FoldPlan of(TrainingJob job, List<Fold> folds) {
    NetworkLayout layout = job.layout();
    long items = folds.stream().mapToLong(fold -> fold.training().items()).max().orElseThrow();
    int batchSize = job.hyperparameters().batchSize();
    double multiplyAdds = layout.description().multiplyAdds();
    double iterationCost =
        multiplyAdds * items / Math.ceil((double) items / batchSize)
            + COST_OF_OPTIMIZER * layout.parameterCount()
            + COST_OF_ITERATION;
    double jobCost = Math.max(COST_OF_JOB, COST_OF_JOB_PER_PARAMETER * layout.parameterCount());
    double foldCost =
        iterationCost * Math.ceil((double) items / batchSize) * job.hyperparameters().epochs();
    // A long training affords longer jobs, during which a slow link can carry the next one.
    double linkCost =
        Math.min(COST_OF_LINK_PER_PARAMETER * layout.parameterCount(), 6 * COST_OF_JOB);
    double affordableCost =
        Math.max(Math.min(4 * jobCost, foldCost / 10), Math.min(linkCost, foldCost / 3));
    jobCost = Math.max(jobCost, affordableCost);
    FoldPlan plan = new FoldPlan(items, batchSize, (long) Math.ceil(jobCost / iterationCost));
    int epochs = job.hyperparameters().epochs();
    boolean affordsHalves = foldCost >= 2 * COST_OF_JOB_PER_PARAMETER * layout.parameterCount();
    return affordsHalves && !plan.isShort(folds.size(), epochs) ? plan.atMostHalfOf(epochs) : plan;
  }

  /**
   * Limits a segment to half of the epochs. After the first epoch, five folds with one long job
   * each would leave one of two cores idle; ten jobs do not.
   */
  private FoldPlan atMostHalfOf(int epochs) {
    return new FoldPlan(
        items, batchSize, Math.min(length, (epochs + 1) / 2 * iterationsPerEpoch()));
  }

  /** Returns whether all folds together cost less than two jobs. */
  boolean isShort(int folds, int epochs) {
    return folds * iterationsPerEpoch() * epochs < 2 * length;
  }

  long iterationsPerEpoch() {
    return (items + batchSize - 1) / batchSize;
  }

  /**
   * Returns the end of the segment that starts at a position, at most the end of the last epoch.
   */
  long end(long from, long lastEpoch) {
    long perEpoch = iterationsPerEpoch();
    if (length >= perEpoch) {
      // The first epoch is a segment of its own, so that the curve begins soon.
      long step = from < perEpoch ? perEpoch : length / perEpoch * perEpoch;
      return Math.min(lastEpoch * perEpoch, (from / step + 1) * step);
    }
    long parts = (perEpoch + length - 1) / length;
    long step = (perEpoch + parts - 1) / parts;
    long inEpoch = from % perEpoch;
    return from - inEpoch + Math.min(perEpoch, (inEpoch / step + 1) * step);
  }

  /**
   * Returns how many iterations a fold has run at a position. No fold skips the last position of an
   * epoch.
   */
  long iterationsOf(Fold fold, long position) {
    long own = (fold.training().items() + batchSize - 1) / batchSize;
    long perEpoch = iterationsPerEpoch();
    return position / perEpoch * own + position % perEpoch * own / perEpoch;
  }

  /** Returns how many epochs end in a segment. */
  long epochsOf(FoldJob.Segment segment) {
    return segment.to() / iterationsPerEpoch() - segment.from() / iterationsPerEpoch();
  }
}
