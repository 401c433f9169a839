package io.trainyard.engine.train;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.parallel.HelperWorkers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

/**
 * Compares the test scores of several numbers of workers; run it by hand. One thread trains all
 * shards, which gives the bits of a cluster. The arguments are {@code MODEL DATASET [REQUEST]}: see
 * {@link BenchmarkDataset#read} for the dataset, and the request is the JSON of a {@link
 * TaskRequest}. The defaults of {@code -Dworkers} and {@code -Dseeds} are 1,2,4,10 and 3.
 */
final class WorkerCountBenchmark {
  private WorkerCountBenchmark() {}

  public static void main(String[] args) throws IOException {
    if (args.length < 2) {
      throw new IllegalArgumentException("usage: MODEL DATASET [REQUEST]");
    }
    ModelType model = ModelType.valueOf(args[0].toUpperCase(Locale.ROOT));
    BenchmarkDataset data = BenchmarkDataset.read(args[1]);
    TaskRequest request =
        args.length > 2
            ? Json.read(args[2].getBytes(StandardCharsets.UTF_8), TaskRequest.class)
            : TaskRequest.DEFAULTS;
    System.out.println(
        model
            + ", "
            + data.training().items()
            + " items, "
            + request.toSpec(model).hyperparameters());
    System.out.println("| workers | each seed | mean | highest - lowest |");
    System.out.println("|---|---|---|---|");
    for (String count : System.getProperty("workers", "1,2,4,10").split(",", -1)) {
      int workers = Integer.parseInt(count);
      double[] scores = new double[Integer.getInteger("seeds", 3)];
      for (int i = 0; i < scores.length; i++) {
        TrainingSpec run = request.withSeed(i + 1L).withWorkers(workers).toSpec(model);
        scores[i] = testScore(model, data, run.hyperparameters(), workers);
      }
      print(workers, scores);
    }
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
        "| %d | %s | %.4f | %.4f |%n",
        workers,
        Arrays.toString(scores),
        all.getAverage(),
        all.getMax() - all.getMin());
  }
}
