package io.trainyard.tools.bench;

import io.trainyard.client.Export;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.tools.bench.PeerBenchReport.ClusterTraining;
import io.trainyard.tools.bench.PeerBenchReport.Comparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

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
  private String peerVersion = "";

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

  PeerBenchReport run() throws IOException, InterruptedException {
    BenchReport.Cluster cluster = session.describeCluster();
    session.notice("Storing MNIST ...");
    String dataset = session.client().datasets().storeMnist().name();
    Path export = Files.createTempFile("trainyard-bench-", ".zip");
    // Also after Ctrl+C.
    export.toFile().deleteOnExit();
    session
        .client()
        .transfers()
        .export(
            new Export(List.of(), List.of(), List.of(dataset), false),
            export,
            TransferProgress.NONE);
    List<Comparison> comparisons = new ArrayList<>();
    for (ModelType model : models) {
      comparisons.addAll(new Turns(model, dataset, export).take());
    }
    return new PeerBenchReport(
        Machine.here(), cluster, dataset, quick, "PyTorch " + peerVersion, comparisons);
  }

  /** The trainings of one model type. */
  private final class Turns {
    private final ModelType model;
    private final String name;
    private final String dataset;
    private final Path export;
    private int threads = PeerProgram.FASTEST;

    Turns(ModelType model, String dataset, Path export) {
      this.model = model;
      this.name = model.name().toLowerCase(Locale.ROOT);
      this.dataset = dataset;
      this.export = export;
    }

    /** More and more workers, each followed by PyTorch. */
    List<Comparison> take() throws InterruptedException {
      List<Comparison> comparisons = new ArrayList<>();
      double oneWorker = 0;
      for (int count : workerCounts(workers)) {
        session.notice("Training %s with Trainyard, workers: %d ...".formatted(name, count));
        session.reader().awaitFreeWorkers(workers);
        try (BenchRun benchRun = submit(count)) {
          RunView run = benchRun.awaitEnd();
          ClusterTraining training = training(run, benchRun.timings().bestImagesPerSecond());
          oneWorker = count == 1 ? training.imagesPerSecond() : oneWorker;
          PeerRun peerRun = trainWithPeer(run.hyperparameters());
          comparisons.add(Comparison.of(model, training, peerRun, oneWorker));
        }
      }
      return comparisons;
    }

    private BenchRun submit(int count) {
      return session.submit(
          model,
          new TaskRequest(
              dataset,
              quick ? 1 : null,
              null,
              null,
              null,
              count,
              "bench " + name + ", workers: " + count,
              List.of("bench"),
              null));
    }

    private PeerRun trainWithPeer(Hyperparameters hyperparameters) throws InterruptedException {
      session.notice("Training " + name + " with PyTorch ...");
      session.reader().awaitFreeWorkers(workers);
      PeerRun peerRun = peer.train(export, model, hyperparameters, threads);
      threads = peerRun.threads();
      peerVersion = peerRun.version();
      return peerRun;
    }
  }

  /** 1, 2, 4 and so on, and last all. */
  static List<Integer> workerCounts(int workers) {
    Stream<Integer> fewer = Stream.iterate(1, count -> count < workers, count -> 2 * count);
    return Stream.concat(fewer, Stream.of(Math.max(1, workers))).toList();
  }

  private static ClusterTraining training(RunView run, double imagesPerSecond) {
    double accuracy = ClusterBenchmark.result(run).testAccuracy();
    return new ClusterTraining(
        Objects.requireNonNullElse(run.workers(), 1), imagesPerSecond, accuracy);
  }
}
