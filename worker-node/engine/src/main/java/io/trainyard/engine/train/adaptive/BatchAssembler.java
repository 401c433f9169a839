package io.trainyard.engine.train.adaptive;

import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Joins the steps of all workers, in the order of their arrival, into the batches that the training
 * counts. So iterations and epochs have as many items as on one computer. Not thread-safe.
 */
public final class BatchAssembler {
  private final Deque<BatchMetrics> steps = new ArrayDeque<>();
  private long items;

  public void add(int taskItems, ShardMetrics metrics) {
    int count = metrics.losses().length;
    for (int step = 0; step < count; step++) {
      int size = LocalTask.itemsOfStep(taskItems, count, step);
      steps.add(new BatchMetrics(size, metrics.losses()[step], metrics.scoreAt(step)));
    }
    items += taskItems;
  }

  /** Returns the items that are trained on, and not yet taken. */
  public long items() {
    return items;
  }

  /** Takes a batch of at most {@link #items()}. */
  BatchMetrics take(int size) {
    List<BatchMetrics> pieces = new ArrayList<>();
    for (int missing = size; missing > 0; ) {
      BatchMetrics step = steps.remove();
      int taken = Math.min(missing, step.items());
      pieces.add(new BatchMetrics(taken, step.loss(), step.score()));
      if (taken < step.items()) {
        steps.addFirst(new BatchMetrics(step.items() - taken, step.loss(), step.score()));
      }
      missing -= taken;
    }
    items -= size;
    return BatchMetrics.mean(pieces);
  }

  public void clear() {
    steps.clear();
    items = 0;
  }
}
