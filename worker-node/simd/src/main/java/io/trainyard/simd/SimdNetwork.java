package io.trainyard.simd;

import io.trainyard.simd.Layer.Pass;
import io.trainyard.simd.featuremap.BatchStatistics;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.WholeGradientUpdate;
import io.trainyard.simd.tile.GemmTile;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of {@link Layer}s that trains and predicts. The caller owns the parameters, which are
 * one flat buffer in the order of a DL4J network.
 *
 * <p>A large batch passes the layers in micro-batches. Their size depends only on the layers, so
 * every computer gets the same bits. One thread may call the network at a time; it spreads the work
 * of each layer over its {@link Threads}.
 */
public final class SimdNetwork {
  /** The activations of a micro-batch may take 64 MB. */
  private static final long MICRO_BATCH_FLOATS = 16 << 20;

  /** The layers may take 160 MB for the smallest batch. A lack of heap would end the process. */
  private static final long MAX_HEAP_FLOATS = 40 << 20;

  /** Larger micro-batches are no faster, because they do not fit into the processor's cache. */
  private static final int MAX_MICRO_BATCH_SIZE = 128;

  private final FloatBuffer parameters;
  private final int inputSize;
  private final LayerSequence layers;
  private final Splitter splitter;
  private final int microBatchSize;
  private final boolean normalizes;
  private final @Nullable WholeGradientUpdate wholeGradientUpdate;
  private final @Nullable BatchImportanceSampling sampling;
  private final Matrix input = new Matrix();

  /** The loss function. It includes the last activation, such as the softmax. */
  @FunctionalInterface
  public interface Loss {
    /** Replaces the logits of the item at this position of the batch with their gradient. */
    void backward(int item, float[] logits);
  }

  /**
   * The memory that training needs besides the parameters.
   *
   * @param optimizerState the moments of Adam, or the velocities of SGD
   * @param gradient one float for each parameter, in which micro-batches sum their gradients
   */
  public record TrainingBuffers(FloatBuffer optimizerState, FloatBuffer gradient) {}

  /**
   * @param normalizedItems the size of a micro-batch with batch normalization; 0 without
   * @param wholeGradient null if the update needs neither gradient clipping nor Muon
   */
  record Options(
      boolean importanceSampling,
      int normalizedItems,
      WholeGradientUpdate.@Nullable Settings wholeGradient) {}

  SimdNetwork(FloatBuffer parameters, LayerSequence layers, Options options, Threads threads) {
    this.sampling =
        options.importanceSampling ? new BatchImportanceSampling(layers.layers()) : null;
    this.splitter = new Splitter(threads);
    this.parameters = parameters;
    this.inputSize = layers.inputSize();
    this.layers = layers;
    this.normalizes = options.normalizedItems > 0;
    this.wholeGradientUpdate =
        options.wholeGradient == null
            ? null
            : new WholeGradientUpdate(options.wholeGradient, splitter);
    long fitting = MICRO_BATCH_FLOATS / (heapFloats(1) - heapFloats(0));
    this.microBatchSize =
        normalizes
            ? options.normalizedItems
            : (int) Math.max(1, Math.min(MAX_MICRO_BATCH_SIZE, fitting));
  }

  /** Returns whether the layers take so little heap that they need no other check. */
  public boolean fitsIntoHeap() {
    return heapFloats(GemmTile.HEIGHT) <= MAX_HEAP_FLOATS;
  }

  /** Returns the most heap that the layers take, for batches of any size. */
  public long heapBytes() {
    return heapBytes(microBatchSize);
  }

  /** Returns the heap that the layers take for a micro-batch of this size. */
  public long heapBytes(int items) {
    return Float.BYTES * (heapFloats(items) + layers.extraHeapFloats(items));
  }

  /** Returns whether the parameters are in this very buffer. */
  @SuppressWarnings("ReferenceEquality")
  public boolean uses(FloatBuffer buffer) {
    return parameters == buffer;
  }

  private long heapFloats(int batchSize) {
    return (long) batchSize * inputSize + layers.heapFloats(batchSize);
  }

  /** Returns the logits (batchSize, outputSize) for features of shape (batchSize, inputSize). */
  public float[] predict(float[] features, int batchSize) {
    int outputSize = layers.outputSize();
    float[] result = new float[batchSize * outputSize];
    for (Pass pass : passes(batchSize, microBatchSize, false, 0, 0)) {
      splitter.runAsBusyThread(() -> predictMicroBatch(features, pass, result, outputSize));
    }
    return result;
  }

  private void predictMicroBatch(float[] features, Pass pass, float[] result, int outputSize) {
    Matrix output = forward(features, pass);
    for (int item = 0; item < pass.batchSize(); item++) {
      System.arraycopy(
          output.row(item), 0, result, (pass.firstItem() + item) * outputSize, outputSize);
    }
  }

  /**
   * Trains on one batch: forward pass, loss, backward pass and update.
   *
   * <p>The update is fused with the backward pass. Each layer hands its gradient to a {@link
   * ParameterUpdate}, which applies the optimizer at once. With several micro-batches, a {@link
   * GradientAccumulator} sums their gradients, and the update happens during the last one. Only a
   * {@link WholeGradientUpdate} waits for the end of the backward pass.
   *
   * <p>Afterwards, the parameters and the optimizer's state may be in another order until {@link
   * #restoreOrder}.
   *
   * @param features the inputs, of shape (batchSize, inputSize)
   * @param seed the seed of dropout and of {@link BatchImportanceSampling}
   */
  public void trainStep(
      float[] features,
      int batchSize,
      long seed,
      Loss loss,
      OptimizerStep step,
      TrainingBuffers buffers) {
    ParameterUpdate fused =
        new ParameterUpdate(parameters, buffers.optimizerState(), step, batchSize);
    GradientAccumulator accumulator = new GradientAccumulator(buffers.gradient());
    GradientReceiver update = wholeGradientUpdate == null ? fused : accumulator.storing();
    // A gradient that is stored must have DL4J's order.
    boolean stored = batchSize > microBatchSize || wholeGradientUpdate != null;
    allowReordering(stored ? List.of() : fused.firstGroupRegions());
    splitter.runAsBusyThread(() -> {
      for (Pass pass : passes(batchSize, microBatchSize, true, seed, step.iteration())) {
        trainMicroBatch(
            features,
            pass,
            loss,
            accumulator.forMicroBatch(pass.position().isFirst(), pass.position().isLast(), update));
      }
      if (wholeGradientUpdate != null) {
        wholeGradientUpdate.apply(
            parameters, buffers.optimizerState(), buffers.gradient(), step, 1, batchSize);
      }
    });
  }

  /**
   * Writes the gradient, summed over the items, into a buffer. Of the parameters, only the running
   * statistics of batch norm change.
   *
   * @param maxItems limits the size of a micro-batch further
   * @param iteration the higher it is, the less the running statistics move
   */
  public void gradient(
      float[] features,
      int batchSize,
      int maxItems,
      long seed,
      long iteration,
      Loss loss,
      FloatBuffer sum) {
    GradientAccumulator accumulator = new GradientAccumulator(sum);
    for (Pass pass : passes(batchSize, Math.min(maxItems, microBatchSize), true, seed, iteration)) {
      GradientReceiver receiver =
          accumulator.forMicroBatch(
              pass.position().isFirst(), pass.position().isLast(), accumulator.storing());
      splitter.runAsBusyThread(() -> trainMicroBatch(features, pass, loss, receiver));
    }
  }

  /**
   * Updates the parameters with a {@link #gradient}. The network needs a whole-gradient update.
   *
   * @param ruleFactor multiplies the rate of the parameters that Muon does not train
   */
  public void apply(
      FloatBuffer gradient,
      int items,
      OptimizerStep step,
      double ruleFactor,
      FloatBuffer optimizerState) {
    splitter.runAsBusyThread(() ->
        Objects.requireNonNull(wholeGradientUpdate)
            .apply(parameters, optimizerState, gradient, step, ruleFactor, items));
  }

  private void trainMicroBatch(float[] features, Pass pass, Loss loss, GradientReceiver receiver) {
    Matrix logits = forward(features, pass);
    Matrix gradLogits = lossBackward(logits, pass, loss);
    Pass backwardPass =
        sampling == null ? pass : sampling.draw(gradLogits, layers.outputSize(), pass);
    layers.backward(backwardPass.select(gradLogits), backwardPass, receiver);
  }

  private List<Pass> passes(
      int batchSize, int maxItems, boolean training, long seed, long iteration) {
    int count = (batchSize + maxItems - 1) / maxItems;
    int[] starts =
        normalizes && training
            ? BatchStatistics.groups(batchSize, maxItems)
            : IntStream.rangeClosed(0, count).map(i -> Math.min(batchSize, i * maxItems)).toArray();
    List<Pass> passes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      var position = new Layer.Position(starts[i], i == 0, i == count - 1, iteration * count + i);
      passes.add(new Pass(position, starts[i + 1] - starts[i], training, seed, splitter, null));
    }
    return passes;
  }

  private Matrix forward(float[] features, Pass pass) {
    input.reserve(pass.batchSize(), inputSize);
    pass.forEachItem(
        2L * inputSize,
        item ->
            System.arraycopy(
                features, (pass.firstItem() + item) * inputSize, input.row(item), 0, inputSize));
    return layers.forward(input, pass);
  }

  /** Replaces the logits with their gradient, and returns the same matrix. */
  private static Matrix lossBackward(Matrix logits, Pass pass, Loss loss) {
    for (int item = 0; item < pass.batchSize(); item++) {
      loss.backward(pass.firstItem() + item, logits.row(item));
    }
    return logits;
  }

  /**
   * Puts the parameters and the optimizer's state back into DL4J's order (see {@link WeightOrder}).
   * Call it after {@link #trainStep}, before other code reads or changes them.
   */
  public void restoreOrder() {
    allowReordering(List.of());
  }

  private void allowReordering(List<ParameterUpdate.Region> regions) {
    if (layers.layers().get(0) instanceof DenseLayer first) {
      first.sparseInput().allowReordering(regions);
    }
  }
}
