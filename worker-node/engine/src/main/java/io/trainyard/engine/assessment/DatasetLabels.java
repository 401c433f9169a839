package io.trainyard.engine.assessment;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Split;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.function.DoubleConsumer;
import java.util.stream.IntStream;

/**
 * The labels of a whole dataset, of which the held-out predictions may cover only a part.
 *
 * @param job provides all items of each split
 * @param leftOut the number of rows that the import left out because their label was not a number
 */
public record DatasetLabels(TrainingJob job, long leftOut, KnownLeaks leaks) {
  private static final int BATCH_SIZE = 32;

  /** Reads each split once. The check is called after each batch, and may throw to stop. */
  void forEachNumber(DoubleConsumer receiver, Runnable cancelCheck) throws IOException {
    Batch batch =
        new Batch(BATCH_SIZE, IntStream.range(0, job.layout().itemShape().size()).toArray());
    for (Split split : Split.values()) {
      try (BatchLoader stream = job.split(split).inOrder()) {
        while (stream.next(batch)) {
          IntStream.range(0, batch.items())
              .forEach(item -> receiver.accept(batch.labelOf(item)[0]));
          cancelCheck.run();
        }
      }
    }
  }
}
