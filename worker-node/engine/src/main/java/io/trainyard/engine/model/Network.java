package io.trainyard.engine.model;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.dl4j.Dl4jModel;
import io.trainyard.engine.probe.LayerObserver;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.probe.LayerRows;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.engine.tuning.TunableEncoder;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.deeplearning4j.nn.api.Updater;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A neural network with its parameters and its optimizer's state. Its layout describes the layers,
 * DL4J initialises the parameters, and a {@link Computation} runs them. With the same layout, seed
 * and batches, the parameters are the same to the bit. Not thread-safe.
 */
public final class Network implements TrainableNetwork {
  /** The gradient of a batch below this fraction of the full size is scaled down. */
  private static final double TINY_BATCH_FRACTION = 1.0 / 8;

  private final NetworkLayout layout;
  private final Hyperparameters hyperparameters;
  private double learningRate;
  private final Dl4jModel dl4j;
  private final Computation computation;
  private float @Nullable [] classWeights;
  private @Nullable Score trainingScore;

  /** Creates the networks of a training. */
  @FunctionalInterface
  public interface Factory {
    Network create(NetworkLayout layout, Hyperparameters hyperparameters);
  }

  private Network(
      NetworkLayout layout,
      Hyperparameters hyperparameters,
      Function<Dl4jModel, Optional<? extends Computation>> chooseComputation) {
    this.layout = layout;
    this.hyperparameters = hyperparameters;
    this.learningRate = hyperparameters.learningRate();
    this.dl4j = NetworkConfiguration.of(layout, hyperparameters).initialise();
    Optional<? extends Computation> own = chooseComputation.apply(dl4j);
    this.computation =
        own.isPresent() ? own.get() : new Dl4jComputation(dl4j, layout, hyperparameters);
  }

  /**
   * Creates a network with random weights that depend only on the seed. Until its first training
   * step, it takes a quarter of the memory.
   *
   * @param hyperparameters the values from which the layout was made
   */
  public static Network initialise(NetworkLayout layout, Hyperparameters hyperparameters) {
    return new Network(
        layout, hyperparameters, model -> SimdComputation.of(model, layout, hyperparameters));
  }

  /** Returns a factory of heads for this encoder. Their parameters include its LoRA adapters. */
  public static Factory fineTuning(TunableEncoder encoder) {
    return (layout, hyperparameters) ->
        new Network(
            layout,
            hyperparameters,
            head -> Optional.of(new LoraComputation(head, layout, hyperparameters, encoder)));
  }

  /** Creates a network that computes with DL4J's own layers, as a reference for tests. */
  static Network withDl4jLayers(NetworkLayout layout, Hyperparameters hyperparameters) {
    return new Network(layout, hyperparameters, model -> Optional.empty());
  }

  /** Returns false if DL4J's own layers compute, which are slower and round differently. */
  public boolean isFast() {
    return !(computation instanceof Dl4jComputation);
  }

  /** Returns the working memory of the fast path's layers, or empty for another backend. */
  public OptionalLong heapBytes() {
    return computation instanceof SimdComputation simd
        ? OptionalLong.of(simd.heapBytes())
        : OptionalLong.empty();
  }

  public NetworkLayout layout() {
    return layout;
  }

  @Override
  public double learningRate() {
    return learningRate;
  }

  @Override
  public void setLearningRate(double learningRate) {
    this.learningRate = learningRate;
  }

  /** Returns the hyperparameters with which the network was created, without later steering. */
  public Hyperparameters hyperparameters() {
    return hyperparameters;
  }

  /** Sets the weight of each class in the loss. Model files and checkpoints do not store them. */
  public void setClassWeights(float[] weights) {
    checkLength("classes", weights.length, layout.target().outputSize());
    classWeights = weights.clone();
  }

  public Optional<float[]> classWeights() {
    return Optional.ofNullable(classWeights).map(float[]::clone);
  }

  /** Returns whether {@link #initFromData} must be called before the next step. */
  public boolean needsInitFromData() {
    return iteration() == 0 && layout.architecture().initsFromData();
  }

  /**
   * Initialises the first layers from a sample of the training items, if the architecture does so.
   */
  public void initFromData(Batch sample) {
    if (layout.architecture().initsFromData()) {
      float[] initial =
          layout
              .architecture()
              .initialParameters(
                  sample, layout.itemShape(), layout.target(), hyperparameters.seed());
      liveParameters().put(0, initial, initial.length);
    }
  }

  /** Returns the score of the latest scored training batch, or null before the first. */
  public @Nullable Score trainingScore() {
    return trainingScore;
  }

  /** Does not count the adapters of a fine-tuning, which the {@link #liveState} has. */
  public long parameterCount() {
    return dl4j.model().numParams();
  }

  /** Returns the optimizer's groups, which tell where a parameter's moments are in its state. */
  public List<OptimizerStep.Group> parameterGroups() {
    return computation.parameterGroups();
  }

  /** Returns the number of batches trained on so far. */
  public long iteration() {
    return dl4j.iteration();
  }

  /**
   * Creates an empty batch for this network.
   *
   * @param capacity the most items that it can hold
   */
  public Batch newBatch(int capacity) {
    return new Batch(
        capacity, computation instanceof LoraComputation ? new int[1] : layout.featureOrder());
  }

  /**
   * Trains on one batch: forward pass, loss, backward pass and optimizer update. The batch's
   * capacity must be the size of a full batch, because a batch that fills only a tiny part of it
   * gets less weight.
   *
   * @return the mean loss before the update, with class weights
   */
  public double trainStep(Batch batch) {
    return trainStep(batch, 1);
  }

  /**
   * Trains on one worker's shard of a batch, with an update as large as that for the whole batch.
   *
   * @param shardsPerBatch how many shards of this size make the whole batch; it may be fractional
   */
  public double trainStep(Batch batch, double shardsPerBatch) {
    // The seed depends only on the run's seed and the iteration, so a resume has the same dropout.
    return lossOf(
        computation.trainStep(
            batch, settings(iteration(), shardsPerBatch, batchWeight(batch, shardsPerBatch))));
  }

  /**
   * Adds the gradient of a batch, summed over its items, to that of a large step. Of the
   * parameters, only the running statistics of batch norm change.
   *
   * @param position differs for all batches of a run, and seeds the dropout
   * @return the mean loss
   */
  public double addGradient(Batch batch, long position, FloatArray sum) {
    return lossOf(computation.addGradient(batch, settings(position, 1, 1), sum));
  }

  /** Takes a large step on the fast path. Less than a batch has less {@link #batchWeight}. */
  public void applyGradient(FloatArray sum, int items) {
    double batches = (double) items / hyperparameters.batchSize();
    // Such a step counts no iteration.
    var step = settings(iteration(), 1, Math.min(1, batches));
    ((SimdComputation) computation).applyGradient(sum, items, Math.max(1, batches), step);
  }

  private Computation.StepSettings settings(long position, double shardsPerBatch, double weight) {
    long seed = NetworkConfiguration.nativeSeed(SeedMixer.mix(hyperparameters.seed(), position));
    return new Computation.StepSettings(learningRate, classWeights, seed, shardsPerBatch, weight);
  }

  private double lossOf(Computation.StepResult result) {
    if (result.score() != null) {
      trainingScore = result.score();
    }
    return result.loss();
  }

  /**
   * The mean gradient of a few items is mostly noise, which the optimizer's moments would carry
   * into the following steps. So a tiny batch counts only as much as its items would in a full one.
   */
  private static double batchWeight(Batch batch, double shardsPerBatch) {
    double fraction = batch.items() * shardsPerBatch / batch.capacity();
    return fraction < TINY_BATCH_FRACTION ? fraction : 1;
  }

  /**
   * Begins a measurement, which {@link #finish} ends after the next step. It changes nothing.
   *
   * @param items those that pass through the layers, see {@link ProbeSize}
   */
  public LayerProbe measure(Batch items) {
    FloatArray parameters = liveState().parameters();
    LayerProbe probe = new LayerProbe(rows(), parameters.buffer());
    RunningStatistics before = RunningStatistics.of(layout, parameters);
    try {
      computation.measure(items, classWeights, probe);
    } finally {
      before.restoreIn(parameters);
    }
    return probe;
  }

  public List<LayerStatistics> finish(LayerProbe probe) {
    return probe.finish(liveParameters().buffer());
  }

  /** Only a fine-tuning network has adapters; a head of the same run may not. */
  public LayerRows rows() {
    return computation instanceof LoraComputation
        ? layout.rows(hyperparameters)
        : new LayerRows(layout.description(), null);
  }

  /** Shows the outputs of the layers to an observer, as they are in a prediction. */
  void observe(Batch batch, LayerObserver observer) {
    if (computation instanceof Dl4jComputation fallback) {
      fallback.observe(batch, observer);
    } else {
      var _ =
          SimdLayers.observed(layout.description(), liveParameters().buffer(), observer)
              .predict(batch.features(), batch.items());
    }
  }

  /** Counts an iteration in which this worker's shard had no items. */
  public void skipIteration() {
    dl4j.setIteration(dl4j.iteration() + 1);
  }

  /**
   * Returns the outputs for a batch, such as class probabilities, with the shape (batch, output).
   */
  public float[] predict(Batch batch) {
    return layout
        .mirrorAveraging(hyperparameters)
        .map(averaging -> averaging.meanOutputs(batch, computation::predict))
        .orElseGet(() -> computation.predict(batch));
  }

  /** Leaves out the mirror images, so the outputs may not be the model's answers. */
  public float[] predictInOnePass(Batch batch) {
    return computation.predict(batch);
  }

  /**
   * Copies the parameters into the heap in DL4J's flat order. A large network may not fit there.
   */
  public float[] parameters() {
    return copyParameters().toArray();
  }

  /** Copies the parameters, in DL4J's flat order. */
  public FloatArray copyParameters() {
    return liveParameters().copy();
  }

  @Override
  public NetworkState copyState() {
    NetworkState now = liveState();
    return new NetworkState(
        now.parameters().copy(), now.optimizerState().copy(), now.iteration(), now.epoch());
  }

  /** Returns the parameters without copying them; they are valid until the next step. */
  FloatArray liveParameters() {
    return computation.parameterStore().parameters();
  }

  @Override
  public NetworkState liveState() {
    FloatArray optimizerState = computation.parameterStore().optimizerState();
    return new NetworkState(liveParameters(), optimizerState, dl4j.iteration(), dl4j.epoch());
  }

  /**
   * Restores a state. If that has no optimizer state, the current one stays.
   *
   * @throws IllegalArgumentException if the state belongs to another network
   */
  @Override
  public void restore(NetworkState state) {
    restoreParameters(state.parameters());
    FloatArray optimizerState = computation.parameterStore().optimizerState();
    if (state.optimizerState().length() > 0) {
      checkLength("updater state", state.optimizerState().length(), optimizerState.length());
      optimizerState.set(state.optimizerState());
    }
    dl4j.setIteration(state.iteration());
    dl4j.setEpoch(state.epoch());
  }

  /**
   * Restores only the parameters, which is enough for predictions.
   *
   * @throws IllegalArgumentException if they belong to another network
   */
  public void restoreParameters(FloatArray parameters) {
    checkLength("parameters", parameters.length(), liveParameters().length());
    liveParameters().set(parameters);
  }

  /**
   * Frees the native memory at once, unless it is freed already. The network cannot be used
   * afterwards.
   */
  public void release() {
    if (dl4j.model().params().wasClosed()) {
      return;
    }
    close(dl4j.model().params());
    close(dl4j.gradients());
    Updater optimizerState = dl4j.updater(false);
    if (optimizerState != null) {
      close(optimizerState.getStateViewArray());
    }
    computation.release();
  }

  private static void close(@Nullable INDArray array) {
    if (array != null) {
      array.close();
    }
  }

  /** Must be called after each epoch. */
  public void epochDone() {
    dl4j.setEpoch(dl4j.epoch() + 1);
  }

  /** Returns the configuration from which plain DL4J builds the same network. */
  String dl4jConfigurationJson() {
    return NetworkConfiguration.of(layout, hyperparameters.withLearningRate(learningRate))
        .toJson(dl4j.iteration(), dl4j.epoch());
  }

  /** Returns the DL4J network, whose arrays may be out of date; see {@link ParameterStore}. */
  Dl4jModel dl4j() {
    return dl4j;
  }

  private static void checkLength(String what, long given, long wanted) {
    if (given != wanted) {
      throw new IllegalArgumentException(
          "this network has " + wanted + " " + what + ", not " + given);
    }
  }
}
