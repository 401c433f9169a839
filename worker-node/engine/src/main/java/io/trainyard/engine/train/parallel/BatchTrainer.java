package io.trainyard.engine.train.parallel;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.augmentation.PictureAugmentation;
import io.trainyard.data.item.augmentation.PictureAugmenter;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.ClassWeights;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.merging.LargeSteps;
import io.trainyard.simd.featuremap.BatchStatistics;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the batches of a shard in the epoch's shuffled order, augments them, and calls {@link
 * Network#trainStep} for each. On one computer, the shard is one whole batch. Not thread-safe.
 */
public final class BatchTrainer implements ShardTrainer, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BatchTrainer.class);
  private static final int MAX_SAMPLE_ITEMS = 4096;

  /** The sample for {@link Network#initFromData} takes at most 16 MB. */
  private static final int MAX_SAMPLE_FLOATS = 4 << 20;

  private final Network network;
  private final SplitData training;
  private final int batchSize;
  private final long seed;
  private final PhaseTimer timer;
  private final Batch batch;
  private boolean classWeightsSet;
  private final @Nullable PictureAugmenter augmenter;
  private @Nullable BatchLoader stream;

  private int epoch;
  private long position;
  private boolean measuresNextStep;
  private boolean measurementFailed;
  private Runnable onFailedMeasurement = () -> {};
  private Optional<List<LayerStatistics>> statistics = Optional.empty();

  /**
   * All measurements take the same items, without augmentation, so that they differ only by the
   * network.
   */
  private @Nullable Batch measuredItems;

  /**
   * The hyperparameters give the size of a whole batch, the augmentation, and the seed that
   * determines the order of the items in each epoch.
   */
  public BatchTrainer(
      Network network, SplitData training, Hyperparameters hyperparameters, PhaseTimer timer) {
    this.network = network;
    this.training = training;
    this.batchSize = hyperparameters.batchSize();
    this.seed = hyperparameters.seed();
    this.timer = timer;
    this.batch = network.newBatch((int) Math.min(batchSize, training.items()));
    this.augmenter = augment(batch, hyperparameters, network.layout());
  }

  /** Lets a batch change its pictures at random. Returns null if the run does not do that. */
  public static @Nullable PictureAugmenter augment(
      Batch batch, Hyperparameters hyperparameters, NetworkLayout layout) {
    PictureAugmentation augmentation = PictureAugmentation.of(hyperparameters, layout.model());
    if (augmentation.isNone()) {
      return null;
    }
    PictureAugmenter augmenter =
        new PictureAugmenter(augmentation, layout.itemShape(), hyperparameters.seed());
    batch.augmentWith(augmenter);
    return augmenter;
  }

  @Override
  public Optional<ShardMetrics> train(Round round, int shard, BooleanSupplier stopped)
      throws IOException {
    if (!ensureClassWeights(stopped)) {
      return Optional.empty();
    }
    if (network.needsInitFromData()) {
      // An open stream would keep a second window of chunks in memory.
      close();
      initFromData(network, training);
    }
    return round.gradients()
        ? sumGradients(round, shard, stopped)
        : trainSteps(round, shard, stopped);
  }

  private Optional<ShardMetrics> trainSteps(Round round, int shard, BooleanSupplier stopped)
      throws IOException {
    ShardMetrics metrics = ShardMetrics.ofLosses(new double[round.iterations()]);
    for (int i = 0; i < round.iterations(); i++) {
      if (i > 0 && stopped.getAsBoolean()) {
        return Optional.empty();
      }
      int start = round.shardStart(batchSizeOf(round, i), shard);
      int count = round.shardStart(batchSizeOf(round, i), shard + 1) - start;
      if (count == 0) {
        network.skipIteration();
        continue;
      }
      long firstItem = (round.firstIteration() + i) * batchSize + start;
      if (measuresNextStep && !ensureMeasuredItems(round.epoch(), firstItem, stopped)) {
        return Optional.empty();
      }
      Optional<BatchLoader> items = seek(round.epoch(), firstItem, stopped);
      if (items.isEmpty()) {
        return Optional.empty();
      }
      network.setLearningRate(round.learningRates().get(i));
      double loss = trainStep(loadBatch(items.get(), count), 1 / round.fraction());
      metrics = metrics.with(i, loss, network.trainingScore());
    }
    return Optional.of(metrics);
  }

  /** The shard is one range of the round's items, so that batch norm sees many at a time. */
  private Optional<ShardMetrics> sumGradients(Round round, int shard, BooleanSupplier stopped)
      throws IOException {
    int start = round.shardStart(itemsOf(round), shard);
    int count = round.shardStart(itemsOf(round), shard + 1) - start;
    long first = round.firstIteration() * batchSize + start;
    if (measuresNextStep && !ensureMeasuredItems(round.epoch(), first, stopped)) {
      return Optional.empty();
    }
    try (ShardGradient gradient = new ShardGradient(network)) {
      int[] groups = count == 0 ? new int[1] : BatchStatistics.groups(count, batch.capacity());
      for (int i = 1; i < groups.length; i++) {
        Optional<BatchLoader> items = seek(round.epoch(), first + groups[i - 1], stopped);
        if (items.isEmpty() || (i > 1 && stopped.getAsBoolean())) {
          return Optional.empty();
        }
        Batch loaded = loadBatch(items.get(), groups[i] - groups[i - 1]);
        timer.time(
            TrainingPhase.TRAIN, () -> gradient.add(loaded, epoch * training.items() + position));
      }
      return Optional.of(gradient.leaveInNetwork(round));
    }
  }

  /** Adds the gradient of the next items in the epoch's order to the sum; empty if stopped. */
  public Optional<ShardMetrics> addGradient(
      int wantedEpoch, int count, FloatArray sum, BooleanSupplier stopped) throws IOException {
    boolean goesOn = epoch == wantedEpoch && position + count <= training.items();
    Optional<BatchLoader> items = seek(wantedEpoch, goesOn ? position : 0, stopped);
    if (items.isEmpty()) {
      return Optional.empty();
    }
    Batch loaded = loadBatch(items.get(), count);
    long place = epoch * training.items() + position;
    double loss = timer.time(TrainingPhase.TRAIN, () -> network.addGradient(loaded, place, sum));
    return Optional.of(ShardMetrics.ofLosses(new double[1]).with(0, loss, network.trainingScore()));
  }

  @Override
  public void applyGradient(Round round, FloatArray start) {
    double batches = (double) itemsOf(round) / batchSize;
    network.setLearningRate(
        round.learningRates().get(round.iterations() / 2) * LargeSteps.rateFactor(batches));
    try (ShardGradient gradient = new ShardGradient(network)) {
      gradient.takeFromNetwork(start);
      watch(() -> gradient.apply(itemsOf(round)));
    }
  }

  private int itemsOf(Round round) {
    return (round.iterations() - 1) * batchSize + batchSizeOf(round, round.iterations() - 1);
  }

  private double trainStep(Batch shard, double shardsPerBatch) throws IOException {
    double[] loss = new double[1];
    return timer.time(
        TrainingPhase.TRAIN,
        () -> {
          watch(() -> loss[0] = network.trainStep(shard, shardsPerBatch));
          return loss[0];
        });
  }

  /** Takes a step, and measures the layers if that is due and its items are loaded. */
  public void watch(Runnable step) {
    Batch items = measuredItems;
    if (!measuresNextStep || items == null) {
      step.run();
      return;
    }
    Optional<LayerProbe> probe = measure(() -> network.measure(items));
    step.run();
    statistics = probe.flatMap(started -> measure(() -> network.finish(started)));
    measuresNextStep = false;
  }

  /** Statistics must never cost the training. ND4J throws an error if native memory is lacking. */
  private <T> Optional<T> measure(Supplier<T> part) {
    try {
      return Optional.of(part.get());
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.warn("The layers could not be measured", e);
      measurementFailed = true;
      onFailedMeasurement.run();
      return Optional.empty();
    }
  }

  /**
   * Reads ahead in the open stream, which a second one would double in memory. Returns false if
   * stopped.
   */
  public boolean ensureMeasuredItems(int wantedEpoch, long nextItem, BooleanSupplier stopped)
      throws IOException {
    if (measuredItems == null) {
      int count =
          (int)
              Math.min(
                  training.items(),
                  ProbeSize.of(network.layout().description(), batchSize).items());
      Optional<BatchLoader> items =
          seek(wantedEpoch, Math.min(nextItem, training.items() - count), stopped);
      if (items.isPresent()) {
        measuredItems = network.newBatch(count);
        items.get().next(measuredItems);
        position += count;
      }
    }
    return measuredItems != null;
  }

  /** Does nothing after a measurement has failed. */
  public void measureNextStep(Runnable onFailure) {
    measuresNextStep = !measurementFailed;
    onFailedMeasurement = onFailure;
  }

  public boolean measuresNextStep() {
    return measuresNextStep;
  }

  /** Returns the statistics of the step that was measured since the last call. */
  public Optional<List<LayerStatistics>> takeStatistics() {
    Optional<List<LayerStatistics>> taken = statistics;
    statistics = Optional.empty();
    return taken;
  }

  /** Sets the class weights before the first step. Returns false if the training was stopped. */
  private boolean ensureClassWeights(BooleanSupplier stopped) throws IOException {
    if (!classWeightsSet
        && ClassWeights.isBalancingRequested(network.layout(), network.hyperparameters())) {
      Optional<float[]> weights =
          ClassWeights.balanced(training, network.layout().target().outputSize(), stopped);
      weights.ifPresent(network::setClassWeights);
      classWeightsSet = weights.isPresent();
      return classWeightsSet;
    }
    return true;
  }

  @Override
  public AveragedState averagedState() {
    return new AveragedState(network.liveState(), network.parameterGroups());
  }

  @Override
  public int batchSizeOf(Round round, int iteration) {
    long first = (round.firstIteration() + iteration) * batchSize;
    return (int) Math.min(batchSize, training.items() - first);
  }

  public double busySeconds() {
    return timer.seconds(TrainingPhase.LOAD) + timer.seconds(TrainingPhase.TRAIN);
  }

  private Batch loadBatch(BatchLoader from, int items) throws IOException {
    batch.setLimit(items);
    if (augmenter != null) {
      augmenter.moveTo(epoch, position);
    }
    timer.time(TrainingPhase.LOAD, () -> from.next(batch));
    position += batch.items();
    return batch;
  }

  /**
   * Moves to an item of an epoch, skipping at most one batch at a time.
   *
   * @param stopped asked before each skip
   * @return the stream from that item on; empty if stopped
   */
  public Optional<BatchLoader> seek(int wantedEpoch, long item, BooleanSupplier stopped)
      throws IOException {
    BatchLoader open = stream;
    if (open != null && epoch == wantedEpoch && position > item && open.rewind(position - item)) {
      position = item;
    }
    if (open == null || epoch != wantedEpoch || position > item) {
      close();
      open = training.shuffled(seed, wantedEpoch);
      stream = open;
      epoch = wantedEpoch;
      position = 0;
    }
    while (position < item) {
      if (stopped.getAsBoolean()) {
        return Optional.empty();
      }
      skip(open, Math.min(item - position, batch.capacity()));
    }
    return Optional.of(open);
  }

  private void skip(BatchLoader open, long items) throws IOException {
    if (timer.time(TrainingPhase.LOAD, () -> open.skip(items)) < items) {
      throw new IllegalArgumentException(
          "the data has fewer items than the training has already learned");
    }
    position += items;
  }

  @Override
  public void close() {
    if (stream != null) {
      stream.close();
      stream = null;
    }
  }

  /** The sample depends only on the seed, so all workers start from the same parameters. */
  private static void initFromData(Network network, SplitData training) throws IOException {
    int fittingItems = Math.max(1, MAX_SAMPLE_FLOATS / network.layout().itemShape().size());
    int size = (int) Math.min(training.items(), Math.min(MAX_SAMPLE_ITEMS, fittingItems));
    Batch sample = network.newBatch(size);
    try (BatchLoader items = training.shuffled(network.hyperparameters().seed(), 1)) {
      items.next(sample);
    }
    network.initFromData(sample);
  }
}
