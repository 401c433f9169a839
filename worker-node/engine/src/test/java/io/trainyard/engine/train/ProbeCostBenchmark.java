package io.trainyard.engine.train;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.parallel.BatchMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the share of a training's CPU time that the statistics of its layers take, on one
 * thread. The cost of a sample is the time by which its step exceeds the next one.
 *
 * <p>Arguments: a {@link BenchmarkDataset}, the model, the epochs, the batch size, and optionally
 * the layers.
 */
final class ProbeCostBenchmark implements TrainingListener {
  private static final int WARM_UP_STEPS = 100;

  private final List<Double> costs = new ArrayList<>();
  private double stepStart;
  private double measuredStep;
  private boolean measured;
  private int measuredSteps;
  private long bytes;

  public static void main(String[] args) throws IOException {
    BenchmarkDataset data = BenchmarkDataset.read(args[0]);
    ModelType model = ModelType.valueOf(args[1].toUpperCase(Locale.ROOT));
    Hyperparameters settings =
        new Hyperparameters(
            Integer.parseInt(args[2]),
            Integer.parseInt(args[3]),
            0.001,
            1,
            args.length > 4 ? Map.of("layers", args[4]) : Map.of());
    NetworkLayout layout = NetworkLayout.of(model, data.shape(), data.classes(), settings);
    TrainingJob job =
        TrainingJob.of(layout, settings, data.training(), data.validation(), data.test());
    try (ComputeThreads threads = new ComputeThreads(1)) {
      threads.install();
      new ProbeCostBenchmark().run(job);
    }
  }

  private void run(TrainingJob job) throws IOException {
    // The first steps of a process load classes and run interpreted, with or without statistics.
    trainPlainly(job, WARM_UP_STEPS);
    // The first step of any training also shuffles the items and allocates the layers.
    List<Double> plain = trainPlainly(job, 2);
    measuredStep = plain.get(1) - plain.get(0);
    double warm = millis();
    new Trainer(System::nanoTime).train(job, this, () -> false, SteeringSource.none()).release();
    double total = millis() - warm;
    double cost = costs.stream().mapToDouble(Double::doubleValue).sum();
    System.out.printf(
        Locale.ROOT,
        "%d samples, %d kB: %.0f of %.0f ms, %.2f %%; each in ms: %s%n",
        costs.size(),
        bytes / 1000,
        cost,
        total,
        100 * cost / total,
        costs.stream().map(Math::round).toList());
  }

  /** Returns the time of each step of a training without statistics. */
  private static List<Double> trainPlainly(TrainingJob job, int steps) throws IOException {
    List<Double> times = new ArrayList<>();
    TrainingListener listener =
        new TrainingListener() {
          private double start;

          @Override
          public void phaseStarted(TrainingPhase phase) {
            start = millis();
          }

          @Override
          public void batchDone(BatchMetrics batch) {
            times.add(millis() - start);
            start = millis();
          }
        };
    new Trainer(System::nanoTime)
        .train(job, listener, () -> times.size() >= steps, SteeringSource.none())
        .release();
    return times;
  }

  @Override
  public boolean wantsLayerStatistics() {
    return true;
  }

  @Override
  public void phaseStarted(TrainingPhase phase) {
    stepStart = millis();
  }

  @Override
  public void layersMeasured(NetworkSample sample) {
    measured = true;
    measuredSteps++;
    measuredStep += millis() - stepStart;
    bytes += Json.bytes(sample).length;
  }

  @Override
  public void batchDone(BatchMetrics batch) {
    if (!measured && measuredSteps > 0) {
      costs.add(measuredStep - measuredSteps * (millis() - stepStart));
      measuredStep = 0;
      measuredSteps = 0;
    }
    measured = false;
    stepStart = millis();
  }

  private static double millis() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
  }
}
