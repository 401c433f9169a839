package io.trainyard.tools.bench;

import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes the measurements one after the other and prints its progress. For one thread. */
final class ClusterBenchmark {
  private static final int STARTS = 5;

  private final BenchSession session;
  private final BenchClusterReader reader;
  private final List<ModelType> models;
  private final boolean quick;
  private final List<Double> delays = new ArrayList<>();

  private record Stored(String dataset, BenchReport.@Nullable Store store) {}

  /** With {@code quick}, each run trains for one epoch only. */
  ClusterBenchmark(BenchSession session, List<ModelType> models, boolean quick) {
    this.session = session;
    this.reader = session.reader();
    this.models = List.copyOf(models);
    this.quick = quick;
  }

  /** Trains on a dataset. MNIST is stored first if necessary. */
  BenchReport run(String dataset) throws InterruptedException {
    BenchReport.Cluster cluster = session.describeCluster();
    Stored stored = storeDataset(dataset);
    SampleStatistics starts = measureStarts(stored.dataset());
    List<BenchReport.Training> trainings = new ArrayList<>();
    for (ModelType model : models) {
      trainings.add(measureTraining(model, stored.dataset()));
    }
    String obstacle = parallelObstacle();
    BenchReport.Parallel parallel =
        obstacle == null ? measureParallel(trainings, stored.dataset()) : null;
    return new BenchReport(
        Machine.here(),
        cluster,
        stored.dataset(),
        quick,
        stored.store(),
        ChunkReadTimes.of(reader.metrics()),
        BenchReport.Start.of(starts),
        delays.isEmpty() ? null : BenchReport.Delivery.of(new SampleStatistics(delays)),
        trainings,
        parallel,
        parallel != null || obstacle != null ? obstacle : "both runs ran on the same worker");
  }

  private Stored storeDataset(String dataset) {
    DatasetsClient datasets = session.client().datasets();
    if (!dataset.equals(TaskRequest.DEFAULT_DATASET)) {
      return new Stored(datasets.find(dataset).id(), null);
    }
    session.notice("Storing MNIST twice ...");
    try {
      return storeDataset(datasets::storeMnist);
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.MNIST_UNAVAILABLE) {
        throw e;
      }
      session.notice("MNIST is not available; the bench uses SYNTHETIC digits instead.");
      return storeDataset(datasets::storeSyntheticDigits);
    }
  }

  private Stored storeDataset(Supplier<StoreAnswer> call) {
    long from = System.nanoTime();
    StoreAnswer first = call.get();
    long between = System.nanoTime();
    StoreAnswer second = call.get();
    long to = System.nanoTime();
    return new Stored(
        second.name(),
        new BenchReport.Store(
            first.status(), first.synthetic(), (between - from) / 1e9, (to - between) / 1e9));
  }

  private SampleStatistics measureStarts(String dataset) throws InterruptedException {
    List<Double> millis = new ArrayList<>();
    for (int start = 1; start <= STARTS; start++) {
      session.notice("Starting short run " + start + " of " + STARTS + " ...");
      reader.awaitFreeWorkers(1);
      long from = System.nanoTime();
      try (BenchRun benchRun = submit(ModelType.MLP, dataset, "start " + start, false)) {
        millis.add((benchRun.awaitRunning() - from) / 1e6);
        benchRun.cancel();
      }
    }
    return new SampleStatistics(millis);
  }

  private BenchReport.Training measureTraining(ModelType model, String dataset)
      throws InterruptedException {
    String name = modelName(model);
    session.notice("Training " + name + " ...");
    reader.awaitFreeWorkers(1);
    CheckpointCost before = CheckpointCost.of(reader.metrics());
    try (BenchRun benchRun = submit(model, dataset, name, quick)) {
      RunView run = benchRun.awaitEnd();
      RunResult result = result(run);
      delays.addAll(benchRun.timings().delays());
      return new BenchReport.Training(
          model,
          run.runId(),
          run.worker(),
          result.epochs(),
          result.imagesPerSecond(),
          benchRun.timings().accuracies(),
          result.testAccuracy(),
          result.seconds(),
          CheckpointCost.of(reader.metrics()).since(before, result.seconds().train()));
    }
  }

  private @Nullable String parallelObstacle() {
    if (!models.contains(ModelType.MLP)) {
      return "mlp is not one of the models";
    }
    return reader.workerCount() < 2 ? "the cluster has only one worker" : null;
  }

  /** Null if both runs ran on the same worker, one after the other. */
  private BenchReport.@Nullable Parallel measureParallel(
      List<BenchReport.Training> trainings, String dataset) throws InterruptedException {
    session.notice("Training mlp on two workers at the same time ...");
    reader.awaitFreeWorkers(2);
    try (BenchRun left = submit(ModelType.MLP, dataset, "mlp left", quick);
        BenchRun right = submit(ModelType.MLP, dataset, "mlp right", quick)) {
      RunView one = left.awaitEnd();
      RunView other = right.awaitEnd();
      double both = result(one).imagesPerSecond() + result(other).imagesPerSecond();
      if (one.worker() != null && one.worker().equals(other.worker())) {
        return null;
      }
      double alone =
          trainings.stream()
              .filter(training -> training.model() == ModelType.MLP)
              .mapToDouble(BenchReport.Training::imagesPerSecond)
              .findFirst()
              .orElseThrow();
      return BenchReport.Parallel.of(ModelType.MLP, alone, both);
    }
  }

  private BenchRun submit(ModelType model, String dataset, String name, boolean oneEpoch) {
    TaskRequest request =
        TaskRequest.ofDataset(dataset)
            .withEpochs(oneEpoch ? 1 : null)
            .withName("bench " + name)
            .withTags(List.of("bench"));
    return session.submit(model, request);
  }

  static RunResult result(RunView run) {
    RunResult result = run.result();
    if (result == null) {
      throw new TrainyardException(
          ErrorCode.INTERNAL,
          "The bench run " + run.runId() + " is " + run.state() + ": " + run.reason());
    }
    return result;
  }

  private static String modelName(ModelType model) {
    return model.name().toLowerCase(Locale.ROOT);
  }
}
