package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Times whole trainings on 1, 2 and 16 threads, in turns; run it by hand. The arguments are {@code
 * MODEL DATASET EPOCHS FOLDS}; see {@link BenchmarkDataset#read} for the dataset.
 */
final class ThreadCountBenchmark {
  private static final int[] THREADS = {1, 2, 16};
  private static final int TURNS = 4;

  private ThreadCountBenchmark() {}

  public static void main(String[] args) throws IOException {
    if (args.length != 4) {
      throw new IllegalArgumentException("usage: MODEL DATASET EPOCHS FOLDS");
    }
    ModelType model = ModelType.valueOf(args[0].toUpperCase(Locale.ROOT));
    BenchmarkDataset data = BenchmarkDataset.read(args[1]);
    Hyperparameters usual = Hyperparameters.defaultsOf(model);
    Map<String, Object> others = Map.of("folds", Integer.parseInt(args[3]));
    Hyperparameters settings =
        new Hyperparameters(
            Integer.parseInt(args[2]), usual.batchSize(), usual.learningRate(), 1, others);
    NetworkLayout layout = NetworkLayout.of(model, data.shape(), data.classes(), settings);
    TrainingJob job =
        TrainingJob.of(layout, settings, data.training(), data.validation(), data.test());
    Map<Integer, Double> fastest = new TreeMap<>();
    for (int turn = 0; turn < TURNS; turn++) {
      Arrays.stream(THREADS).forEach(count -> fastest.merge(count, time(job, count), Math::min));
    }
    double alone = fastest.getOrDefault(1, Double.NaN);
    fastest.forEach((count, seconds) ->
        System.out.printf(
            Locale.ROOT,
            "%d threads: %.2f s, %.2f times as fast%n",
            count,
            seconds,
            alone / seconds));
  }

  private static double time(TrainingJob job, int count) {
    try (ComputeThreads threads = new ComputeThreads(count)) {
      threads.install();
      long start = System.nanoTime();
      new Trainer(System::nanoTime)
          .train(job, new TrainingListener() {}, () -> false, SteeringSource.none())
          .release();
      return (System.nanoTime() - start) / 1e9;
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
