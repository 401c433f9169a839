package io.trainyard.tools.bench;

import io.trainyard.client.Export;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.tools.bench.PeerComparison.ClusterTraining;
import io.trainyard.tools.bench.PeerComparison.Trainings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets Trainyard and PyTorch take turns in training the same networks on the same images. Prints
 * its progress. For one thread.
 */
final class PeerBenchmark {
  private final BenchSession session;
  private final PeerProgram peer;
  private final List<ModelType> models;
  private final boolean quick;
  private final int workers;
  private final Machine machine = Machine.here();

  /**
   * @param quick whether each training has one epoch only
   */
  PeerBenchmark(BenchSession session, PeerProgram peer, List<ModelType> models, boolean quick) {
    this.session = session;
    this.peer = peer;
    this.models = List.copyOf(models);
    this.quick = quick;
    this.workers = session.reader().workerCount();
  }

  PeerBenchReport run(MatrixPeak peak) throws IOException, InterruptedException {
    BenchReport.Cluster cluster = session.describeCluster();
    session.notice("Storing MNIST ...");
    String dataset = session.client().datasets().storeMnist().name();
    Path export = export(dataset);
    List<PeerComparison> comparisons = new ArrayList<>();
    String version = "";
    for (ModelType model : models) {
      Trainings trainings = new Turns(model, dataset, export).take();
      comparisons.addAll(trainings.compare(peak));
      version = trainings.peer().get(0).version();
    }
    return new PeerBenchReport(
        machine, cluster, dataset, quick, "PyTorch " + version, peak, comparisons);
  }

  private Path export(String dataset) throws IOException {
    Path file = Files.createTempFile("trainyard-bench-", ".zip");
    // Also after Ctrl+C.
    file.toFile().deleteOnExit();
    Export content = new Export(List.of(), List.of(), List.of(dataset), false);
    session.client().transfers().export(content, file, TransferProgress.NONE);
    return file;
  }

  /** The trainings of one model type. */
  private final class Turns {
    private final ModelType model;
    private final String name;
    private final String dataset;
    private final Path export;
    private final List<ClusterTraining> trainings = new ArrayList<>();
    private final List<PeerRun> peerRuns = new ArrayList<>();

    Turns(ModelType model, String dataset, Path export) {
      this.model = model;
      this.name = model.name().toLowerCase(Locale.ROOT);
      this.dataset = dataset;
      this.export = export;
    }

    /**
     * The default run, PyTorch on one thread, more and more workers, PyTorch on several threads.
     */
    Trainings take() throws InterruptedException {
      RunView first = trainWithCluster(null);
      trainWithPeer(first, List.of(1));
      for (int count : countsAboveOne(workers)) {
        trainWithCluster(count);
      }
      if (machine.cores() > 1) {
        trainWithPeer(first, threadCounts(machine.cores()));
      }
      return new Trainings(model, trainings, peerRuns);
    }

    /**
     * @param count of workers; null for the default, which is one worker on all cores
     */
    private RunView trainWithCluster(@Nullable Integer count) throws InterruptedException {
      String howMany = count == null ? "default" : "workers: " + count;
      session.notice("Training %s with Trainyard, %s ...".formatted(name, howMany));
      session.reader().awaitFreeWorkers(workers);
      try (BenchRun benchRun = session.submit(model, request(count, howMany))) {
        RunView run = benchRun.awaitEnd();
        RunResult result = ClusterBenchmark.result(run);
        trainings.add(
            new ClusterTraining(
                Objects.requireNonNullElse(run.workers(), 1),
                benchRun.timings().bestImagesPerSecond(),
                result.testAccuracy(),
                result.seconds().test(),
                Duration.between(run.submittedAt(), Objects.requireNonNull(run.endedAt()))
                        .toMillis()
                    / 1e3));
        return run;
      }
    }

    private TaskRequest request(@Nullable Integer count, String howMany) {
      String title = "bench " + name + ", " + howMany;
      return TaskRequest.ofDataset(dataset)
          .withEpochs(quick ? 1 : null)
          .withWorkers(count)
          .withName(title)
          .withTags(List.of("bench"));
    }

    private void trainWithPeer(RunView like, List<Integer> threads) throws InterruptedException {
      String howMany = threads.equals(List.of(1)) ? "one thread" : "several threads";
      session.notice("Training %s with PyTorch on %s ...".formatted(name, howMany));
      session.reader().awaitFreeWorkers(workers);
      PeerRun peerRun = peer.train(export, model, like.hyperparameters(), threads);
      long parameters = ClusterBenchmark.result(like).parameters();
      if (peerRun.parameters() != parameters) {
        throw new LocalClusterException(
            "The %s has %d parameters in the cluster and %d in PyTorch: run the bench of the cluster's version."
                .formatted(model, parameters, peerRun.parameters()));
      }
      peerRuns.add(peerRun);
    }
  }

  /** 2, 4, 8 and so on, and last all. */
  static List<Integer> countsAboveOne(int all) {
    Stream<Integer> fewer = Stream.iterate(2, count -> count < all, count -> 2 * count);
    return Stream.concat(fewer, Stream.of(all)).filter(count -> count > 1).toList();
  }

  /** Also half of the cores, because two of them often share one unit for arithmetic. */
  static List<Integer> threadCounts(int cores) {
    return Stream.concat(countsAboveOne(cores / 2).stream(), countsAboveOne(cores).stream())
        .distinct()
        .sorted()
        .toList();
  }
}
