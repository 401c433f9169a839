package io.trainyard.tools.bench;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.tools.bench.PeerComparison.ClusterTraining;
import io.trainyard.tools.bench.PeerTurns.Turn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Trains one model type with Trainyard and with PyTorch, turn by turn. For one thread. */
final class ModelBenchmark {
  /**
   * What all turns have in common.
   *
   * @param request of a default run
   * @param export contains the dataset of the request
   * @param workers how many ran when the bench began
   * @param threads the numbers of threads that PyTorch tries
   */
  record Plan(TaskRequest request, Path export, int workers, List<Integer> threads) {}

  private record Finished(RunView run, ClusterTraining training) {}

  private final BenchSession session;
  private final PeerProgram peer;
  private final Plan plan;
  private final ModelType model;
  private final String name;
  private @Nullable Integer peerThreads;

  ModelBenchmark(BenchSession session, PeerProgram peer, Plan plan, ModelType model, String name) {
    this.session = session;
    this.peer = peer;
    this.plan = plan;
    this.model = model;
    this.name = name;
  }

  /**
   * Trains the default run (on a new worker if possible), one with exact gradients, those on
   * several workers, and then PyTorch.
   */
  Turn takeTurn(IdleWorker idleWorker) throws IOException, InterruptedException {
    session.reader().awaitFreeWorkers(plan.workers());
    Optional<String> whyNotNew = idleWorker.end();
    whyNotNew.ifPresent(why -> session.notice("This is no first run, because " + why + "."));
    Finished first = trainWithCluster("default", plan.request());
    Map<String, Object> exactGradient = Map.of(HyperparameterCatalog.GRADIENT.key(), "exact");
    Finished exact =
        trainWithCluster("exact gradients", plan.request().withAdditional(exactGradient));
    List<ClusterTraining> trainings = new ArrayList<>(List.of(first.training()));
    for (int count : PeerBenchmark.countsAboveOne(plan.workers())) {
      trainings.add(
          trainWithCluster("workers: " + count, plan.request().withWorkers(count)).training());
    }
    return endWithPeer(first.run(), trainings, exact.training(), whyNotNew.isEmpty());
  }

  /** Trains a request that has exact gradients on the running worker, and then PyTorch. */
  Turn takeExactTurn(TaskRequest request) throws InterruptedException {
    Finished exact = trainWithCluster("exact gradients", request);
    return endWithPeer(exact.run(), List.of(exact.training()), exact.training(), false);
  }

  private Turn endWithPeer(
      RunView like, List<ClusterTraining> trainings, ClusterTraining exact, boolean onNewWorker)
      throws InterruptedException {
    session.reader().awaitFreeWorkers(plan.workers());
    int threads = fastestThreads(like);
    session.notice("Training %s with PyTorch, threads: %d ...".formatted(name, threads));
    long start = System.nanoTime();
    PeerRun peerRun = peer.train(plan.export(), model, like.training().hyperparameters(), threads);
    double processSeconds = (System.nanoTime() - start) / 1e9;
    requireSameSize(like, peerRun);
    return new Turn(trainings, exact.imagesPerSecond(), onNewWorker, peerRun, processSeconds);
  }

  private Finished trainWithCluster(String variant, TaskRequest settings)
      throws InterruptedException {
    session.notice("Training %s with Trainyard, %s ...".formatted(name, variant));
    session.reader().awaitFreeWorkers(plan.workers());
    TaskRequest request = settings.withName("bench " + name + ", " + variant);
    try (BenchRun benchRun = session.submit(model, request)) {
      RunView run = benchRun.awaitEnd();
      RunResult result = ClusterBenchmark.result(run);
      Instant end = Objects.requireNonNull(run.endedAt());
      return new Finished(
          run,
          new ClusterTraining(
              Objects.requireNonNullElse(run.workers(), 1),
              benchRun.timings().bestImagesPerSecond(),
              result.testAccuracy(),
              result.seconds().test(),
              Duration.between(run.submittedAt(), end).toMillis() / 1e3));
    }
  }

  private int fastestThreads(RunView like) throws InterruptedException {
    if (peerThreads == null) {
      session.notice("Finding PyTorch's fastest number of threads for %s ...".formatted(name));
      peerThreads =
          peer.fastestThreads(
              plan.export(), model, like.training().hyperparameters(), plan.threads());
    }
    return peerThreads;
  }

  private void requireSameSize(RunView run, PeerRun peerRun) {
    long parameters = ClusterBenchmark.result(run).parameters();
    if (peerRun.parameters() != parameters) {
      throw new LocalClusterException(
          "The %s has %d parameters in the cluster and %d in PyTorch: run the bench of the cluster's version."
              .formatted(model, parameters, peerRun.parameters()));
    }
  }
}
