package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.kernel.SimdConvolutions;
import io.trainyard.engine.targets.MeasuringLoss;
import io.trainyard.simd.SimdWarmUp;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.bytedeco.javacpp.FloatPointer;
import org.deeplearning4j.nn.api.Updater;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.layers.BaseOutputLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.updater.UpdaterBlock;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/**
 * A neural network that can learn and predict. Not thread-safe. With the same layout, seed and
 * batches, on the same machine and number of threads, the parameters are the same to the bit.
 */
public final class Network implements LearningNetwork {
  private final NetworkLayout layout;
  private final Hyperparameters hyperparameters;
  private double learningRate;
  private final LearningMultiLayerNetwork network;
  private final NativeBatchArrays arrays;
  private @Nullable MeasuringLoss loss;
  private @Nullable SimdConvolutions simd;

  private Network(
      NetworkLayout layout, Hyperparameters hyperparameters, LearningMultiLayerNetwork network) {
    this.layout = layout;
    this.hyperparameters = hyperparameters;
    this.learningRate = hyperparameters.learningRate();
    this.network = network;
    this.arrays = new NativeBatchArrays(layout);
  }

  /**
   * Creates a network with random weights that depend only on the seed.
   *
   * @param hyperparameters those with which the layout was made
   */
  public static Network initialise(NetworkLayout layout, Hyperparameters hyperparameters) {
    Network network = withoutAcceleration(layout, hyperparameters);
    network.setLoss(null);
    LayerAcceleration.enableForLearning(
        network.network,
        hyperparameters.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model()) > 0);
    LayerAcceleration.enable(network.dl4j());
    network.simd = LayerAcceleration.simdConvolutions(layout).orElse(null);
    return network;
  }

  /** Creates a network that is only to predict. It takes a quarter of the memory. */
  static Network forPrediction(NetworkLayout layout, Hyperparameters hyperparameters) {
    Network network = withoutAcceleration(layout, hyperparameters);
    LayerAcceleration.enable(network.dl4j());
    return network;
  }

  /** A plain DL4J network without the faster layers; tests compare against it. */
  static Network withoutAcceleration(NetworkLayout layout, Hyperparameters hyperparameters) {
    LearningMultiLayerNetwork network =
        new LearningMultiLayerNetwork(NetworkConfiguration.of(layout, hyperparameters));
    network.init();
    return new Network(layout, hyperparameters, network);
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
    // DL4J's own method rebuilds the updater and misses the layer inside LastTimeStep.
    for (UpdaterBlock block :
        ((BaseMultiLayerUpdater<?>) network.getUpdater()).getUpdaterBlocks()) {
      block.getGradientUpdater().getConfig().setLrAndSchedule(learningRate, null);
    }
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
    checkLength("classes", weights.length, layout.target().outputs());
    setLoss(Nd4j.createFromArray(weights));
  }

  private void setLoss(@Nullable INDArray classWeights) {
    MeasuringLoss next = new MeasuringLoss(classWeights);
    BaseOutputLayer output = (BaseOutputLayer) network.getOutputLayer().conf().getLayer();
    output.setLossFn(next);
    loss = next;
  }

  /** The score of a recent batch before the network learned it; null before the first batch. */
  public @Nullable Score trainingScore() {
    return loss == null || Double.isNaN(loss.accuracy())
        ? null
        : layout.target().metric().of(loss.accuracy());
  }

  public long parameterCount() {
    return network.numParams();
  }

  /** The number of batches learned so far. */
  public long iteration() {
    return network.getIterationCount();
  }

  /** Creates an empty batch for this network. */
  public Batch newBatch(int capacity) {
    return new Batch(capacity, layout.featureOrder());
  }

  /**
   * Learns from one batch.
   *
   * @return its mean cross-entropy before the step, in which classes have their weights
   */
  public double learn(Batch batch) {
    seedStep();
    network.fit(arrays.features(batch), arrays.targets(batch));
    return network.score();
  }

  /**
   * Like {@link #learn}, but with faster convolutions where possible. Their results differ in the
   * last bits from those of version 0.1.0.
   */
  public double learnWithSimd(Batch batch) {
    if (simd == null || !simd.supports(batch.items())) {
      return learn(batch);
    }
    seedStep();
    network.fitWith(simd, arrays.features(batch), arrays.targets(batch));
    return network.score();
  }

  /** Lets the first calls of {@link #learnWithSimd} be as fast as later ones. */
  public void warmUpSimd() {
    if (simd != null) {
      SimdWarmUp.run();
    }
  }

  /** So that a resumed training has the same randomness, it depends only on seed and iteration. */
  private void seedStep() {
    Nd4j.getRandom()
        .setSeed(
            NetworkConfiguration.nativeSeed(SeedMixer.mix(hyperparameters.seed(), iteration())));
  }

  /** Counts an iteration in which this network had nothing to learn. */
  public void skipIteration() {
    network.setIterationCount(network.getIterationCount() + 1);
  }

  /**
   * Returns the class probabilities of a batch's items.
   *
   * @return {@code batch.items() * classes} numbers, item by item
   */
  public float[] predict(Batch batch) {
    return network.output(arrays.features(batch), false).dup('c').data().asFloat();
  }

  /** Copies the parameters into the heap, in DL4J's flat order. For networks of moderate size. */
  @Override
  public float[] parameters() {
    return copyParameters().toArray();
  }

  /** Copies the parameters, in DL4J's flat order. */
  public FloatArray copyParameters() {
    return liveParameters().copy();
  }

  @Override
  public NetworkState stateWith(float[] parameters, float[] updater) {
    return new NetworkState(
        parameters, updater, network.getIterationCount(), network.getEpochCount());
  }

  /** Copies everything that learning changes. Takes a few milliseconds; see docs/performance.md. */
  @Override
  public NetworkState state() {
    NetworkState now = liveState();
    return new NetworkState(
        now.parameters().copy(), now.updater().copy(), now.iteration(), now.epoch());
  }

  /** The parameters without a copy. */
  FloatArray liveParameters() {
    return live(network.params());
  }

  /** The state without a copy: it changes with the next step and ends with this network. */
  NetworkState liveState() {
    return new NetworkState(
        liveParameters(),
        live(network.getUpdater().getStateViewArray()),
        network.getIterationCount(),
        network.getEpochCount());
  }

  /**
   * Restores a copy made by {@link #state()}; learning continues as if it had never stopped.
   *
   * @throws IllegalArgumentException if the state belongs to another network
   */
  @Override
  public void restore(NetworkState state) {
    restoreParameters(state.parameters());
    INDArray updater = network.getUpdater().getStateViewArray();
    if (state.updater().length() > 0) {
      checkLength("updater state", state.updater().length(), updater.length());
      write(state.updater(), updater);
    }
    network.setIterationCount(state.iteration());
    network.setEpochCount(state.epoch());
  }

  /**
   * Restores only the parameters, which is enough for predictions.
   *
   * @throws IllegalArgumentException if they belong to another network
   */
  public void restoreParameters(FloatArray parameters) {
    checkLength("parameters", parameters.length(), parameterCount());
    write(parameters, network.params());
  }

  /** Frees the native memory at once; the network cannot be used afterwards. */
  public void release() {
    close(network.params());
    close(network.getFlattenedGradients());
    Updater updater = network.getUpdater(false);
    if (updater != null) {
      close(updater.getStateViewArray());
    }
    LayerAcceleration.release(network);
    arrays.release();
    simd = null;
  }

  private static void close(@Nullable INDArray array) {
    if (array != null) {
      array.close();
    }
  }

  /** Must be called after each epoch. */
  public void epochDone() {
    network.setEpochCount(network.getEpochCount() + 1);
  }

  /** The SHA-256 of the parameters, in hex. */
  public String parameterHash() {
    float[] parameters = parameters();
    ByteBuffer bytes = ByteBuffer.allocate(parameters.length * Float.BYTES);
    bytes.asFloatBuffer().put(parameters);
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes.array()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** The configuration from which plain DL4J builds the same network. */
  String dl4jConfigurationJson() {
    MultiLayerConfiguration stock =
        NetworkConfiguration.of(layout, hyperparameters.withLearningRate(learningRate));
    stock.setIterationCount(network.getIterationCount());
    stock.setEpochCount(network.getEpochCount());
    return stock.toJson();
  }

  /** The numbers of a row where they are, if possible; ND4J would copy them number by number. */
  private static FloatArray live(INDArray row) {
    return isWholeBuffer(row)
        ? FloatArray.at(new FloatPointer(row.data().pointer()), Math.toIntExact(row.length()))
        : FloatArray.of(row.dup().data().asFloat());
  }

  private static void write(FloatArray values, INDArray row) {
    if (isWholeBuffer(row)) {
      live(row).set(values);
    } else {
      row.assign(Nd4j.create(values.toArray(), row.shape()));
    }
  }

  private static boolean isWholeBuffer(INDArray row) {
    return row.offset() == 0 && row.data().length() == row.length();
  }

  MultiLayerNetwork dl4j() {
    return network;
  }

  private static void checkLength(String what, long given, long wanted) {
    if (given != wanted) {
      throw new IllegalArgumentException(
          "this network has " + wanted + " " + what + ", not " + given);
    }
  }
}
