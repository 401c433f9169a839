package io.trainyard.engine.train.adaptive;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.ItemSelector;
import io.trainyard.data.item.parts.ItemParts;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.ProgressTracker;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.merging.ParameterServer;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner's part in a run with adaptive helpers: it trains tasks or computes gradients as they
 * do, and serves them between its batches. After each round, its network holds the shared
 * parameters, so validation, checkpoints and steering work as on one computer. Not thread-safe.
 */
public final class AdaptiveTrainer implements AutoCloseable {
  /** One task in so many has whole batches, whose time shows how fast the owner would be alone. */
  private static final int TASKS_PER_PROBE = 12;

  private final TrainingJob job;
  private final Network network;
  private final ProgressTracker tracker;
  private final BatchTrainer batchTrainer;
  private final AdaptiveHelpers helpers;
  private final PhaseTimer timer;
  private final LongSupplier ticker;
  private final ParameterServer server;
  private final int batchSize;
  private @Nullable TaskTrainer taskTrainer;
  private @Nullable FloatArray taskStart;
  private int helperCount;
  private long tasks;

  /** The time for serving helpers since the owner's last report. */
  private long servingNanos;

  /** The owner's next whole batch. A streamed dataset is read in order, whatever helpers do. */
  private long ownIteration;

  public AdaptiveTrainer(
      TrainingJob job,
      Network network,
      ProgressTracker tracker,
      BatchTrainer batchTrainer,
      AdaptiveHelpers helpers,
      PhaseTimer timer,
      LongSupplier ticker) {
    this.job = job;
    this.network = network;
    this.tracker = tracker;
    this.batchTrainer = batchTrainer;
    this.helpers = helpers;
    this.timer = timer;
    this.ticker = ticker;
    this.batchSize = (int) Math.min(job.hyperparameters().batchSize(), job.training().items());
    this.server = new ParameterServer(network, this::rateAfterItems, batchTrainer::watch);
  }

  private double rateAfterItems(double items, double factor) {
    Hyperparameters settings = tracker.hyperparameters();
    long all = tracker.endPosition();
    long position = Math.min(all - 1, tracker.position() + (long) (items / batchSize));
    boolean decays =
        !settings.get(HyperparameterCatalog.SCHEDULE, job.layout().model()).equals("constant");
    return tracker.learningRateAt(position)
        * (decays ? factor : ScalingRules.settled(factor, 1 - (double) position / all));
  }

  /** Serves the helpers, and returns whether the next round is shared with them. */
  public boolean isShared() {
    if (!server.isInUse() || tracker.epoch().iterations() == 0) {
      ownIteration = tracker.epoch().iterations();
    }
    // The first batch may initialise the network from the data.
    if (tracker.iteration() > job.startProgress().iteration()) {
      serve();
    }
    if (helperCount == 0 && server.trained().items() < batchSize && server.isInUse()) {
      network.restoreParameters(server.parameters());
      close();
    }
    return server.isInUse();
  }

  public boolean isInUse() {
    return server.isInUse();
  }

  public int workerCount() {
    return 1 + helperCount;
  }

  /**
   * Serves the helpers while the owner validates. They may be up to an epoch ahead. With large
   * steps it is half as much, because only the owner's batches move the running statistics of batch
   * norm.
   */
  public void serveDuringValidation() {
    long lead = job.training().items() / (helpers.takeLargeSteps() ? 2 : 1);
    if (server.isInUse() && server.trained().items() < lead) {
      long started = ticker.getAsLong();
      helperCount = helpers.serve(server);
      timer.add(TrainingPhase.VALIDATE, ticker.getAsLong() - started);
    }
  }

  /**
   * Trains a task, or more if no batch is complete yet, and returns up to {@code maxBatches} of the
   * batches that all workers have completed.
   *
   * @return empty if stopped
   */
  public Optional<List<BatchMetrics>> train(long maxBatches, BooleanSupplier stopped)
      throws IOException {
    long iteration = network.iteration();
    double rate = network.learningRate();
    List<BatchMetrics> batches = new ArrayList<>();
    if (server.trained().items() >= maxBatches * batchSize) {
      takeBatches(batches, maxBatches);
    }
    while (batches.isEmpty()
        && (helpers.takeLargeSteps() ? addGradient(stopped) : trainTask(stopped))) {
      takeBatches(batches, maxBatches);
    }
    network.setLearningRate(rate);
    int counted = Math.toIntExact(iteration + batches.size());
    network.restore(
        new NetworkState(server.parameters(), FloatArray.zeros(0), counted, tracker.epochsDone()));
    return batches.isEmpty() ? Optional.empty() : Optional.of(batches);
  }

  private void takeBatches(List<BatchMetrics> batches, long maxBatches) {
    long left = job.training().items() - tracker.epoch().items();
    while (batches.size() < maxBatches && server.trained().items() >= Math.min(batchSize, left)) {
      batches.add(server.trained().take((int) Math.min(batchSize, left)));
      left -= batchSize;
    }
  }

  private boolean trainTask(BooleanSupplier stopped) throws IOException {
    FloatArray start = startTask();
    Pace.TaskSize size = helpers.ownTaskSize();
    boolean whole = tasks++ % TASKS_PER_PROBE == 0 || batchTrainer.measuresNextStep();
    int batches = Math.max(1, Math.round((float) size.items() / batchSize));
    double busyBefore = batchTrainer.busySeconds();
    long servedBefore = servingNanos;
    BooleanSupplier betweenSteps =
        () -> {
          serve();
          return stopped.getAsBoolean();
        };
    boolean selects = !whole && job.training() instanceof ItemSelector;
    Optional<ShardMetrics> metrics =
        selects
            ? taskTrainer()
                .train(server.newTask(helpers.ownItems(size.items()), size, 0), betweenSteps)
            : trainWholeBatches(size, batches, betweenSteps);
    if (metrics.isPresent()) {
      int items = selects ? size.items() : batches * batchSize;
      long busyNanos = nanosSince(busyBefore) - (servingNanos - servedBefore);
      merge(start, new Pace.Report(items, busyNanos, servingNanos), metrics.get());
      servingNanos = 0;
    }
    return metrics.isPresent();
  }

  /** Adds one batch to the gradient of the large step, and then serves the helpers. */
  private boolean addGradient(BooleanSupplier stopped) throws IOException {
    if (stopped.getAsBoolean()
        || (batchTrainer.measuresNextStep()
            && !batchTrainer.ensureMeasuredItems(tracker.epochsDone() + 1, 0, stopped))) {
      return false;
    }
    network.restoreParameters(server.parameters());
    Pace.TaskSize size = helpers.ownTaskSize();
    int items = size.items();
    FloatArray gradient = server.gradient().scratch();
    double busyBefore = batchTrainer.busySeconds();
    Optional<ShardMetrics> metrics =
        job.training() instanceof ItemSelector
            ? taskTrainer()
                .addGradients(server.newTask(helpers.ownItems(items), size, 0), gradient, stopped)
            : batchTrainer.addGradient(tracker.epochsDone() + 1, items, gradient, stopped);
    if (metrics.isEmpty()) {
      return false;
    }
    mergeGradient(
        gradient, new Pace.Report(items, nanosSince(busyBefore), servingNanos), metrics.get());
    servingNanos = 0;
    serve();
    return true;
  }

  private void mergeGradient(FloatArray gradient, Pace.Report report, ShardMetrics metrics) {
    if (report.items() == batchSize) {
      helpers.wholeBatchTrained(report.busyNanos(), /* shared= */ true);
    }
    double norm = gradient.norm() / report.items();
    var _ = helpers.ownTaskDone(new AdaptiveHelpers.OwnResult(report, metrics.meanLoss(), norm));
    server.gradient().add(gradient, report.items(), metrics);
    // The running statistics have moved.
    server.parameters().set(network.liveState().parameters());
  }

  private FloatArray startTask() {
    network.restoreParameters(server.parameters());
    if (taskStart == null) {
      taskStart = network.copyParameters();
    }
    taskStart.set(server.parameters());
    return taskStart;
  }

  private void merge(FloatArray start, Pace.Report report, ShardMetrics metrics) {
    double norm = start.distanceTo(network.liveState().parameters());
    double weight =
        helpers.ownTaskDone(new AdaptiveHelpers.OwnResult(report, metrics.meanLoss(), norm));
    server.mergeOwn(start, weight, report.items(), metrics);
  }

  private TaskTrainer taskTrainer() throws IOException {
    if (taskTrainer == null) {
      ItemParts parts = new ItemParts(job.training().items(), job.training().partSize());
      taskTrainer = new TaskTrainer(network, (ItemSelector) job.training(), parts, timer);
    }
    return taskTrainer;
  }

  /** These come from the epoch's own order, as on one computer. */
  private Optional<ShardMetrics> trainWholeBatches(
      Pace.TaskSize size, int batches, BooleanSupplier stopped) throws IOException {
    List<Double> rates =
        server.learningRates(
            new Pace.TaskSize(size.items(), batches, size.rateFactor(), size.roundItems()), 0);
    ShardMetrics metrics = ShardMetrics.ofLosses(new double[batches]);
    for (int i = 0; i < batches; i++) {
      if (i > 0 && stopped.getAsBoolean()) {
        return Optional.empty();
      }
      long first = ownIteration++ % (job.training().items() / batchSize);
      Round batch = new Round(tracker.epochsDone() + 1, first, 1, List.of(rates.get(i)), false);
      double busyBefore = batchTrainer.busySeconds();
      ShardMetrics trained = batchTrainer.train(batch, 0, () -> false).orElseThrow();
      helpers.wholeBatchTrained(nanosSince(busyBefore), /* shared= */ true);
      metrics = metrics.with(i, trained.losses()[0], trained.scoreAt(0));
    }
    return Optional.of(metrics);
  }

  private void serve() {
    long started = ticker.getAsLong();
    helperCount = helpers.serve(server);
    if (server.isInUse()) {
      long nanos = ticker.getAsLong() - started;
      servingNanos += nanos;
      timer.add(TrainingPhase.TRAIN, nanos);
    }
  }

  private long nanosSince(double busySeconds) {
    return Math.round((batchTrainer.busySeconds() - busySeconds) * 1e9);
  }

  /** Frees the shared parameters. The next shared round copies them from the network again. */
  @Override
  public void close() {
    server.release();
    helperCount = 0;
    if (taskStart != null) {
      taskStart.release();
      taskStart = null;
    }
  }
}
