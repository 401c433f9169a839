package io.trainyard.simd;

import io.trainyard.simd.Layer.Pass;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.tile.GemmTile;
import java.nio.FloatBuffer;
import java.util.List;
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
  private final List<Layer> layers;
  private final Splitter splitter;
  private final int microBatchSize;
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

  SimdNetwork(
      FloatBuffer parameters,
      int inputSize,
      List<Layer> layers,
      boolean importanceSampling,
      Threads threads) {
    this.sampling = importanceSampling ? new BatchImportanceSampling(layers) : null;
    this.splitter = new Splitter(threads);
    this.parameters = parameters;
    this.inputSize = inputSize;
    this.layers = List.copyOf(layers);
    long fitting = MICRO_BATCH_FLOATS / (heapFloats(1) - heapFloats(0));
    this.microBatchSize = (int) Math.max(1, Math.min(MAX_MICRO_BATCH_SIZE, fitting));
  }

  /** Returns whether the layers are small enough. If not, the network must not be used. */
  public boolean fitsIntoHeap() {
    return heapFloats(GemmTile.HEIGHT) <= MAX_HEAP_FLOATS;
  }

  /** Returns the most heap that the layers take, for batches of any size. */
  public long heapBytes() {
    long extra = layers.stream().mapToLong(layer -> layer.extraHeapFloats(microBatchSize)).sum();
    return Float.BYTES * (heapFloats(microBatchSize) + extra);
  }

  /** Returns whether the parameters are in this very buffer. */
  @SuppressWarnings("ReferenceEquality")
  public boolean uses(FloatBuffer buffer) {
    return parameters == buffer;
  }

  private long heapFloats(int batchSize) {
    return (long) batchSize * inputSize
        + layers.stream().mapToLong(layer -> layer.heapFloats(batchSize)).sum();
  }

  /** Returns the logits (batchSize, outputSize) for features of shape (batchSize, inputSize). */
  public float[] predict(float[] features, int batchSize) {
    int outputSize = outputSize();
    float[] result = new float[batchSize * outputSize];
    for (int first = 0; first < batchSize; first += microBatchSize) {
      Pass pass = new Pass(first, Math.min(microBatchSize, batchSize - first), false, 0, splitter);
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
   * GradientAccumulator} sums their gradients, and the update happens during the last one.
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
    ParameterUpdate update =
        new ParameterUpdate(parameters, buffers.optimizerState(), step, batchSize);
    // The gradients of several micro-batches could not be added if their orders differed.
    allowReordering(batchSize <= microBatchSize ? update.firstGroupRegions() : List.of());
    GradientAccumulator accumulator = new GradientAccumulator(buffers.gradient());
    for (int first = 0; first < batchSize; first += microBatchSize) {
      Pass pass =
          new Pass(first, Math.min(microBatchSize, batchSize - first), true, seed, splitter);
      GradientReceiver receiver =
          accumulator.forMicroBatch(first == 0, first + microBatchSize >= batchSize, update);
      splitter.runAsBusyThread(() -> trainMicroBatch(features, pass, loss, receiver));
    }
  }

  private void trainMicroBatch(float[] features, Pass pass, Loss loss, GradientReceiver receiver) {
    Matrix logits = forward(features, pass);
    Matrix gradLogits = lossBackward(logits, pass, loss);
    Pass backwardPass = sampling == null ? pass : sampling.draw(gradLogits, outputSize(), pass);
    backward(backwardPass.select(gradLogits), backwardPass, receiver);
  }

  private Matrix forward(float[] features, Pass pass) {
    Matrix activations = input.reserve(pass.batchSize(), inputSize);
    pass.forEachItem(
        2L * inputSize,
        item ->
            System.arraycopy(
                features, (pass.firstItem() + item) * inputSize, input.row(item), 0, inputSize));
    for (Layer layer : layers) {
      activations = layer.forward(activations, pass);
    }
    return activations;
  }

  /** Replaces the logits with their gradient, and returns the same matrix. */
  private static Matrix lossBackward(Matrix logits, Pass pass, Loss loss) {
    for (int item = 0; item < pass.batchSize(); item++) {
      loss.backward(pass.firstItem() + item, logits.row(item));
    }
    return logits;
  }

  private void backward(Matrix gradLogits, Pass pass, GradientReceiver receiver) {
    Matrix gradient = gradLogits;
    for (int i = layers.size() - 1; i >= 0; i--) {
      gradient = layers.get(i).backward(gradient, pass, receiver);
    }
  }

  /**
   * Puts the parameters and the optimizer's state back into DL4J's order (see {@link WeightOrder}).
   * Call it after {@link #trainStep}, before other code reads or changes them.
   */
  public void restoreOrder() {
    allowReordering(List.of());
  }

  private void allowReordering(List<ParameterUpdate.Region> regions) {
    if (layers.get(0) instanceof DenseLayer first) {
      first.sparseInput().allowReordering(regions);
    }
  }

  private int outputSize() {
    return layers.get(layers.size() - 1).outputSize();
  }
}
