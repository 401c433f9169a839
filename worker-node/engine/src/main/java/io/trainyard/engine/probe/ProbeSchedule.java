package io.trainyard.engine.probe;

import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkDescription;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The iterations at which a run measures its layers: often at first, then as often as 0.5 % of the
 * training's work allows, and in a long run ever more rarely, so that all samples fit into 1 MB.
 * They depend only on the network and the batch size, so steering and resuming add none.
 */
public final class ProbeSchedule {
  private static final double SHARE_OF_WORK = 0.005;
  private static final int MAX_BYTES = 1_000_000;

  // The longest JSON of a row without weights, and what weights add to it.
  private static final int BYTES_OF_ROW = 110;
  private static final int BYTES_OF_WEIGHTS = 170;
  private static final int BYTES_OF_SAMPLE = 50;

  /** A run that continues another also measures these of its own iterations. */
  private static final List<Long> AFTER_CONTINUING = List.of(1L, 12L, 100L);

  /** The limit of bytes thins out no samples before this iteration, so a short run has a few. */
  private static final int EARLY_ITERATIONS = 16;

  // Costs are estimated in multiply-adds of a training's forward pass.
  private static final double COST_OF_STEP = 1e6;
  private static final double COST_OF_UPDATE = 10;
  private static final double COST_OF_PROBED_MULTIPLY_ADD = 3;
  private static final double COST_OF_PROBED_PARAMETER = 180;
  private static final double COST_OF_PROBED_OUTPUT = 30;
  private static final double COST_OF_ROW = 4e6;

  /** This is about 7 ms. Early gaps grow the faster, the more a measurement costs. */
  private static final double COST_FOR_DOUBLING = 7e7;

  private final NavigableSet<Long> iterations;
  private long done;

  /**
   * @param done the iterations before this attempt
   * @param continues whether all of those belong to another run
   */
  public ProbeSchedule(LayerRows rows, int batchSize, long done, boolean continues) {
    NetworkDescription network = rows.network();
    double cost = probeCost(network, batchSize);
    double stepCost =
        COST_OF_STEP
            + COST_OF_UPDATE * network.parameterCount()
            + (double) batchSize * network.multiplyAdds();
    double growth = Math.max(0.3, Math.min(2, cost / COST_FOR_DOUBLING));
    // Fine-tuning measures its real step, beside which the cost is negligible.
    double usualGap = rows.tuned() == null ? cost / stepCost / SHARE_OF_WORK : 5;
    int bytes =
        BYTES_OF_SAMPLE
            + BYTES_OF_ROW * rows.views().size()
            + BYTES_OF_WEIGHTS * rows.weights().size();
    this.iterations = plan(growth, usualGap, MAX_BYTES / bytes - AFTER_CONTINUING.size());
    this.done = done;
    if (continues) {
      AFTER_CONTINUING.forEach(own -> iterations.add(done + own));
    }
  }

  private static double probeCost(NetworkDescription network, int batchSize) {
    double ofItem =
        COST_OF_PROBED_MULTIPLY_ADD * network.multiplyAdds()
            + COST_OF_PROBED_OUTPUT * LayerMemory.itemFloats(network);
    return ProbeSize.of(network, batchSize).items() * ofItem
        + COST_OF_PROBED_PARAMETER * network.parameterCount()
        + COST_OF_ROW * network.allLayers().count();
  }

  /**
   * Finds the smallest late growth with which the longest possible run has at most so many samples.
   */
  private static NavigableSet<Long> plan(double growth, double usualGap, int maxSamples) {
    for (double lateGrowth = 0.02; ; lateGrowth *= 1.25) {
      NavigableSet<Long> planned = new TreeSet<>();
      for (long at = 1; at <= Integer.MAX_VALUE && planned.size() <= maxSamples; ) {
        planned.add(at);
        double gap = Math.min(growth * at, usualGap);
        at += (long) Math.ceil(at < EARLY_ITERATIONS ? gap : Math.max(gap, lateGrowth * at));
      }
      if (planned.size() <= maxSamples || lateGrowth > Integer.MAX_VALUE) {
        return planned;
      }
    }
  }

  /** Returns whether a sample is due up to this iteration and after that of the previous call. */
  public boolean advanceTo(long iteration) {
    Long next = iterations.higher(done);
    done = iteration;
    return next != null && next <= iteration;
  }
}
