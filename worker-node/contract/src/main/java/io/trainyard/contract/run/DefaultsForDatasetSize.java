package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/**
 * Fits the default hyperparameters to the size of a dataset. A small dataset needs more epochs than
 * MNIST to learn anything; too many overfit, because the last epoch is the model. The values for
 * tables are measured with TableAccuracyBenchmark.
 */
final class DefaultsForDatasetSize {
  /** A small dataset gets a batch size with about this number of iterations in an epoch. */
  private static final int ITERATIONS_PER_EPOCH = 20;

  private static final int SMALLEST_BATCH = 16;

  /** DL4J's fallback layers need about 550 bytes for each pixel of a batch: 1.2 GB in all. */
  private static final int MAX_PIXELS_IN_BATCH = 1 << 21;

  /** The least number of iterations of a run, unless that takes more than the most epochs. */
  private static final int TABLE_ITERATIONS = 250;

  private static final int PICTURE_ITERATIONS = 500;
  private static final int MAX_EPOCHS = 100;

  /** The epochs for tables, as long as the run trains on no more rows than the next constant. */
  private static final int TABLE_EPOCHS = 20;

  private static final int TABLE_ROWS_LEARNED = 400_000;

  private static final int INPUTS_AT_USUAL_RATE = 4096;

  private DefaultsForDatasetSize() {}

  static Hyperparameters ofRows(ModelType model, DatasetView dataset) {
    return of(model, dataset, /* table= */ true);
  }

  static Hyperparameters ofPictures(ModelType model, DatasetView dataset) {
    return of(model, dataset, /* table= */ false);
  }

  private static Hyperparameters of(ModelType model, DatasetView dataset, boolean table) {
    Hyperparameters usual = model.defaults;
    long items = Math.max(1, dataset.trainingItems());
    int batchSize =
        batchSize(items, Math.min(usual.batchSize(), largestBatch(dataset.itemShape())));
    long iterationsPerEpoch = ceilDiv(items, batchSize);
    long enough = ceilDiv(table ? TABLE_ITERATIONS : PICTURE_ITERATIONS, iterationsPerEpoch);
    long usualEpochs = table ? tableEpochs(items, usual.epochs()) : usual.epochs();
    int epochs = (int) Math.max(usualEpochs, Math.min(enough, MAX_EPOCHS));
    return new Hyperparameters(
        epochs,
        batchSize,
        table ? usual.learningRate() : learningRate(model, dataset.itemShape()),
        usual.seed(),
        LayersForPictureSize.of(model, dataset.itemShape()));
  }

  /**
   * Pixels are all positive, so the first steps of Adam move a dense layer's sums in proportion to
   * their number. With the usual rate, the loss of an MLP on photos explodes.
   */
  private static double learningRate(ModelType model, List<Integer> itemShape) {
    double usual = model.defaults.learningRate();
    double inputs = itemShape.stream().mapToDouble(side -> side).reduce(1, (a, b) -> a * b);
    return model == ModelType.MLP && inputs > INPUTS_AT_USUAL_RATE
        ? BigDecimal.valueOf(usual * INPUTS_AT_USUAL_RATE / inputs)
            .round(new MathContext(1))
            .doubleValue()
        : usual;
  }

  private static long tableEpochs(long rows, int fewest) {
    return Math.max(fewest, Math.min(TABLE_EPOCHS, TABLE_ROWS_LEARNED / rows));
  }

  private static int largestBatch(List<Integer> itemShape) {
    if (itemShape.size() < 2) {
      return Hyperparameters.LARGEST_BATCH;
    }
    long pixels = (long) itemShape.get(0) * itemShape.get(1);
    return (int) Long.highestOneBit(Math.max(1, MAX_PIXELS_IN_BATCH / pixels));
  }

  /** A power of two that is at most the number of items. */
  private static int batchSize(long items, int largest) {
    double exponent = Math.log((double) items / ITERATIONS_PER_EPOCH) / Math.log(2);
    long rounded = 1L << Math.max(0, Math.round(exponent));
    long fitting = Math.min(largest, Math.max(SMALLEST_BATCH, rounded));
    return (int) Math.min(fitting, Long.highestOneBit(items));
  }

  private static long ceilDiv(long number, long by) {
    return (number + by - 1) / by;
  }
}
