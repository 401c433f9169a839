package io.trainyard.engine.model;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.tuning.TunableEncoder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.deeplearning4j.nn.api.Updater;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A neural network that can learn and predict. Not thread-safe. With the same layout, seed and
 * batches, the parameters are the same to the bit.
 */
public final class Network implements TrainableNetwork {
  /** A share of a full batch. With more items, the last batch of an epoch does no harm. */
  private static final double TINY_BATCH_FRACTION = 1.0 / 8;

  private final NetworkLayout layout;
  private final Hyperparameters hyperparameters;
  private double learningRate;
  private final MultiLayerNetwork dl4j;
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
      Function<MultiLayerNetwork, Optional<? extends Computation>> chooseComputation) {
    this.layout = layout;
    this.hyperparameters = hyperparameters;
    this.learningRate = hyperparameters.learningRate();
    this.dl4j = new MultiLayerNetwork(NetworkConfiguration.of(layout, hyperparameters));
    dl4j.init();
    Optional<? extends Computation> own = chooseComputation.apply(dl4j);
    this.computation =
        own.isPresent() ? own.get() : new Dl4jComputation(dl4j, layout, learningRate);
  }

  /**
   * Creates a network with random weights that depend only on the seed. As long as it only
   * predicts, it takes a quarter of the memory.
   *
   * @param hyperparameters those with which the layout was made
   */
  public static Network initialise(NetworkLayout layout, Hyperparameters hyperparameters) {
    return new Network(
        layout, hyperparameters, model -> SimdComputation.of(model, layout, hyperparameters));
  }

  /** Networks that are the head of this encoder, and whose parameters include its adapters. */
  public static Factory fineTuning(TunableEncoder encoder) {
    return (layout, hyperparameters) ->
        new Network(
            layout,
            hyperparameters,
            head -> Optional.of(new LoraComputation(head, layout, hyperparameters, encoder)));
  }

  /** A network that computes with DL4J's own layers; tests compare against it. */
  static Network withDl4jLayers(NetworkLayout layout, Hyperparameters hyperparameters) {
    return new Network(layout, hyperparameters, model -> Optional.empty());
  }

  /**
   * False if the network computes with DL4J's own layers, which are slower and round differently.
   */
  public boolean isFast() {
    return !(computation instanceof Dl4jComputation);
  }

  /** The working memory of its layers; empty for DL4J's, whose needs are unknown. */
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

  /**
   * Takes effect with the next step; the optimizer's moments stay unchanged.
   *
   * @param learningRate of the optimizer, above 0
   */
  @Override
  public void setLearningRate(double learningRate) {
    this.learningRate = learningRate;
  }

  /** Those with which the network was created. */
  public Hyperparameters hyperparameters() {
    return hyperparameters;
  }

  /**
   * Lets some classes count more than others in the loss from now on. Files do not contain the
   * weights.
   *
   * @param weights one for each class
   */
  public void setClassWeights(float[] weights) {
    checkLength("classes", weights.length, layout.target().outputSize());
    classWeights = weights.clone();
  }

  /** Whether {@link #initFromData} is due before the next step. */
  public boolean needsInitFromData() {
    return iteration() == 0 && layout.architecture().initsFromData();
  }

  /** Fits the first layers to a sample of the training items. */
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

  /** The score of a recent batch before the network learned it; null before the first batch. */
  public @Nullable Score trainingScore() {
    return trainingScore;
  }

  public long parameterCount() {
    return dl4j.numParams();
  }

  /** The number of batches learned so far. */
  public long iteration() {
    return dl4j.getIterationCount();
  }

  /** Creates an empty batch for this network. */
  public Batch newBatch(int capacity) {
    return new Batch(
        capacity, computation instanceof LoraComputation ? new int[1] : layout.featureOrder());
  }

  /**
   * Learns from one batch, which is full if it has as many items as its capacity.
   *
   * @return its mean loss before the step, in which classes have their weights
   */
  public double trainStep(Batch batch) {
    return trainStep(batch, 1);
  }

  /**
   * Learns from a part of a batch, with steps as large as those for the whole batch.
   *
   * @param shardCount how many such parts make the whole batch
   */
  public double trainStep(Batch batch, double shardCount) {
    // So that a resumed training has the same randomness, it depends only on seed and iteration.
    long seed = NetworkConfiguration.nativeSeed(SeedMixer.mix(hyperparameters.seed(), iteration()));
    Computation.StepResult result =
        computation.trainStep(
            batch,
            new Computation.StepSettings(
                learningRate, classWeights, seed, shardCount, gradientScale(batch, shardCount)));
    if (result.score() != null) {
      trainingScore = result.score();
    }
    return result.loss();
  }

  /**
   * The mean gradient of a few items is mostly noise, which the optimizer's moments would carry
   * into the following steps. So a tiny batch counts only as much as its items would in a full one.
   */
  private static double gradientScale(Batch batch, double shardCount) {
    double fraction = batch.items() * shardCount / batch.capacity();
    return fraction < TINY_BATCH_FRACTION ? fraction : 1;
  }

  /** Counts an iteration in which this network had nothing to learn. */
  public void skipIteration() {
    dl4j.setIterationCount(dl4j.getIterationCount() + 1);
  }

  /**
   * Returns the answers for a batch's items, such as the probabilities of the classes.
   *
   * @return the target's outputs for each item, item by item
   */
  public float[] predict(Batch batch) {
    return computation.predict(batch);
  }

  /** Copies the parameters into the heap, in DL4J's flat order. For networks of moderate size. */
  public float[] parameters() {
    return copyParameters().toArray();
  }

  /** Copies the parameters, in DL4J's flat order. */
  public FloatArray copyParameters() {
    return liveParameters().copy();
  }

  /** Copies everything that learning changes. Takes about a millisecond for a default network. */
  @Override
  public NetworkState copyState() {
    NetworkState now = liveState();
    return new NetworkState(
        now.parameters().copy(), now.optimizerState().copy(), now.iteration(), now.epoch());
  }

  /** The parameters without a copy: they are valid until the next step. */
  FloatArray liveParameters() {
    return computation.parameterStore().parameters();
  }

  /** The state without a copy: it is valid until the next step. */
  @Override
  public NetworkState liveState() {
    FloatArray optimizerState = computation.parameterStore().optimizerState();
    return new NetworkState(
        liveParameters(), optimizerState, dl4j.getIterationCount(), dl4j.getEpochCount());
  }

  /**
   * Restores a copy made by {@link #state()}; learning continues as if it had never stopped.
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
    dl4j.setIterationCount(state.iteration());
    dl4j.setEpochCount(state.epoch());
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
    if (dl4j.params().wasClosed()) {
      return;
    }
    close(dl4j.params());
    close(dl4j.getFlattenedGradients());
    Updater optimizerState = dl4j.getUpdater(false);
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
    dl4j.setEpochCount(dl4j.getEpochCount() + 1);
  }

  /** The configuration from which plain DL4J builds the same network. */
  String dl4jConfigurationJson() {
    MultiLayerConfiguration stock =
        NetworkConfiguration.of(layout, hyperparameters.withLearningRate(learningRate));
    stock.setIterationCount(dl4j.getIterationCount());
    stock.setEpochCount(dl4j.getEpochCount());
    return stock.toJson();
  }

  /** Its arrays may be out of date: see {@link ParameterStore}. */
  MultiLayerNetwork dl4j() {
    return dl4j;
  }

  private static void checkLength(String what, long given, long wanted) {
    if (given != wanted) {
      throw new IllegalArgumentException(
          "this network has " + wanted + " " + what + ", not " + given);
    }
  }
}
