package io.trainyard.engine.train.folds;

import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;

/**
 * Cuts a training with folds into segments. They depend on the job alone, never on measured time. A
 * position counts the iterations of the fold with the most training items; one with fewer leaves
 * some of them out.
 *
 * @param items the most training items that a fold has
 * @param length the iterations of a segment, at most
 */
record FoldPlan(long items, int batchSize, long length) {
  /** About half a second on one core. Costs are in uses of a parameter for one item. */
  private static final double COST_OF_JOB = 2.5e9;

  /** Building a network and sending it is to take at most a tenth of a job. */
  private static final double COST_OF_JOB_PER_PARAMETER = 10_000;

  /** Longer than Wi-Fi needs to bring a fold with its moments and to take it back. */
  private static final double COST_OF_LINK_PER_PARAMETER = 100_000;

  private static final double COST_OF_OPTIMIZER = 10;
  private static final double COST_OF_ITERATION = 1e6;

  static FoldPlan of(TrainingJob job, List<Fold> folds) {
    NetworkLayout layout = job.layout();
    long items = folds.stream().mapToLong(fold -> fold.training().items()).max().orElseThrow();
    int batchSize = job.hyperparameters().batchSize();
    double multiplyAdds =
        layout.architecture().multiplyAdds(layout.itemShape(), layout.target().outputSize());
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

  /** After the first epoch, five long jobs would leave one of two cores idle; ten do not. */
  private FoldPlan atMostHalfOf(int epochs) {
    return new FoldPlan(
        items, batchSize, Math.min(length, (epochs + 1) / 2 * iterationsPerEpoch()));
  }

  /** Whether the whole training is less than two jobs. */
  boolean isShort(int folds, int epochs) {
    return folds * iterationsPerEpoch() * epochs < 2 * length;
  }

  long iterationsPerEpoch() {
    return (items + batchSize - 1) / batchSize;
  }

  /** The end of the segment that starts at a position, but not beyond the end of an epoch. */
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
   * The iterations that a fold has made at a position. The last one of an epoch is never left out.
   */
  long iterationsOf(Fold fold, long position) {
    long own = (fold.training().items() + batchSize - 1) / batchSize;
    long perEpoch = iterationsPerEpoch();
    return position / perEpoch * own + position % perEpoch * own / perEpoch;
  }

  /** How many epochs end in a segment. */
  long epochsOf(FoldJob.Segment segment) {
    return segment.to() / iterationsPerEpoch() - segment.from() / iterationsPerEpoch();
  }
}
