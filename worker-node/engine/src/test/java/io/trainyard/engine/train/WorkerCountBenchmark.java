package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.parallel.HelperWorkers;
import java.io.IOException;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

/**
 * Compares the test scores of 1, 2 and 4 workers with three seeds each; run it by hand. One thread
 * trains all shards, which gives the bits of a cluster. The arguments are {@code MODEL DATASET
 * [EPOCHS [BATCH [RATE]]]}; see {@link BenchmarkDataset#read} for the dataset.
 */
final class WorkerCountBenchmark {
  private static final int[] WORKERS = {1, 2, 4};
  private static final int SEEDS = 3;

  private WorkerCountBenchmark() {}

  public static void main(String[] args) throws IOException {
    if (args.length < 2) {
      throw new IllegalArgumentException("usage: MODEL DATASET [EPOCHS [BATCH [RATE]]]");
    }
    ModelType model = ModelType.valueOf(args[0].toUpperCase(Locale.ROOT));
    BenchmarkDataset data = BenchmarkDataset.read(args[1]);
    System.out.println(
        model + ", " + data.training().items() + " items, " + settings(model, args, 1));
    System.out.println("| workers | seed 1 | seed 2 | seed 3 | mean | highest - lowest |");
    System.out.println("|---|---|---|---|---|---|");
    for (int workers : WORKERS) {
      double[] scores = new double[SEEDS];
      for (int i = 0; i < SEEDS; i++) {
        scores[i] = testScore(model, data, settings(model, args, i + 1), workers);
      }
      print(workers, scores);
    }
  }

  private static Hyperparameters settings(ModelType model, String[] args, long seed) {
    Hyperparameters usual = Hyperparameters.defaultsOf(model);
    return new Hyperparameters(
        args.length > 2 ? Integer.parseInt(args[2]) : usual.epochs(),
        args.length > 3 ? Integer.parseInt(args[3]) : usual.batchSize(),
        args.length > 4 ? Double.parseDouble(args[4]) : usual.learningRate(),
        seed);
  }

  /** Returns NaN if the training has diverged. */
  private static double testScore(
      ModelType model, BenchmarkDataset data, Hyperparameters settings, int workers)
      throws IOException {
    NetworkLayout layout = NetworkLayout.of(model, data.shape(), data.classes(), settings);
    TrainingJob job =
        TrainingJob.of(layout, settings, data.training(), data.validation(), data.test());
    HelperWorkers absent =
        new LocalHelpers(job, round -> workers, List.of(LocalHelpers.Behaviour.TAKES_NOTHING));
    TrainingOutcome outcome =
        new Trainer(System::nanoTime)
            .train(job, new TrainingListener() {}, () -> false, SteeringSource.none(), absent);
    outcome.release();
    return outcome instanceof TrainingOutcome.Finished finished
        ? finished.test().score().value()
        : Double.NaN;
  }

  private static void print(int workers, double[] scores) {
    DoubleSummaryStatistics all = Arrays.stream(scores).summaryStatistics();
    System.out.printf(
        Locale.ROOT,
        "| %d | %.4f | %.4f | %.4f | %.4f | %.4f |%n",
        workers,
        scores[0],
        scores[1],
        scores[2],
        all.getAverage(),
        all.getMax() - all.getMin());
  }
}
