package io.trainyard.simd;

import io.trainyard.simd.Layer.Pass;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.tile.GemmTile;
import java.nio.FloatBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Learns and predicts with parameters that belong to somebody else, in the order of a DL4J network.
 * A batch that needs too much heap passes the layers in slices. Their size depends only on the
 * layers, so every computer gets the same bits. One thread may call it at a time; it spreads the
 * work of each layer over its {@link Threads}.
 */
public final class SimdNetwork {
  /** For the items of a slice: 64 MB. */
  private static final long SLICE_NUMBERS = 16 << 20;

  /** For the layers and one item: 160 MB. A lack of heap would end the process. */
  private static final long MAX_NUMBERS = 40 << 20;

  /** Larger slices are no faster, because they do not fit into the processor's cache. */
  private static final int MAX_ITEMS = 128;

  private final FloatBuffer parameters;
  private final int inputs;
  private final List<Layer> layers;
  private final Splitter splitter;
  private final int sliceItems;
  private final @Nullable BatchImportanceSampling sample;
  private final Matrix input = new Matrix();

  /** Turns the output of the last layer for an item into its error, in place. */
  @FunctionalInterface
  public interface Loss {
    void backward(int item, float[] output);
  }

  /**
   * What learning needs besides the parameters.
   *
   * @param state of the optimizer, see {@link OptimizerStep.Rule}
   * @param gradient room for a number for each parameter
   */
  public record TrainingBuffers(FloatBuffer optimizerState, FloatBuffer gradient) {}

  SimdNetwork(
      FloatBuffer parameters,
      int inputs,
      List<Layer> layers,
      boolean samplesBackward,
      Threads threads) {
    this.sample = samplesBackward ? new BatchImportanceSampling(layers) : null;
    this.splitter = new Splitter(threads);
    this.parameters = parameters;
    this.inputs = inputs;
    this.layers = List.copyOf(layers);
    long fitting = SLICE_NUMBERS / (heapNumbers(1) - heapNumbers(0));
    this.sliceItems = (int) Math.max(1, Math.min(MAX_ITEMS, fitting));
  }

  /** If this is false, the network must not be used. */
  public boolean fitsIntoHeap() {
    return heapNumbers(GemmTile.HEIGHT) <= MAX_NUMBERS;
  }

  /** The most heap that the layers take, for batches of any size. */
  public long heapBytes() {
    long extra = layers.stream().mapToLong(l -> l.extraHeapFloats(sliceItems)).sum();
    return Float.BYTES * (heapNumbers(sliceItems) + extra);
  }

  /** Whether its parameters are in this very buffer. */
  @SuppressWarnings("ReferenceEquality")
  public boolean uses(FloatBuffer numbers) {
    return parameters == numbers;
  }

  private long heapNumbers(int items) {
    return (long) items * inputs
        + layers.stream().mapToLong(layer -> layer.heapFloats(items)).sum();
  }

  /** Returns the output of the last layer, item by item. */
  public float[] predict(float[] features, int items) {
    int outputs = outputs();
    float[] result = new float[items * outputs];
    for (int first = 0; first < items; first += sliceItems) {
      Pass pass = new Pass(first, Math.min(sliceItems, items - first), false, 0, splitter);
      splitter.asOnePiece(() -> predictSlice(features, pass, result, outputs));
    }
    return result;
  }

  private void predictSlice(float[] features, Pass pass, float[] result, int outputs) {
    Matrix output = forward(features, pass);
    for (int item = 0; item < pass.batchSize(); item++) {
      System.arraycopy(output.row(item), 0, result, (pass.firstItem() + item) * outputs, outputs);
    }
  }

  /**
   * Changes the parameters by one step. They and the memory may be in another order until {@link
   * #restoreOrder}.
   *
   * @param seed of the dropout and of the {@link BatchImportanceSampling}
   */
  public void trainStep(
      float[] features,
      int items,
      long seed,
      Loss error,
      OptimizerStep step,
      TrainingBuffers memory) {
    ParameterUpdate update = new ParameterUpdate(parameters, memory.optimizerState(), step, items);
    // The gradients of several slices would need the same order.
    allowReordering(items <= sliceItems ? update.placesOfFirstGroup() : List.of());
    GradientAccumulator sum = new GradientAccumulator(memory.gradient());
    for (int first = 0; first < items; first += sliceItems) {
      Pass pass = new Pass(first, Math.min(sliceItems, items - first), true, seed, splitter);
      GradientReceiver gradient = sum.ofSlice(first == 0, first + sliceItems >= items, update);
      splitter.asOnePiece(() -> learnSlice(features, pass, error, gradient));
    }
  }

  /**
   * Must follow {@link #trainStep} before anybody else reads or changes the parameters or the
   * memory.
   */
  public void restoreOrder() {
    allowReordering(List.of());
  }

  private void allowReordering(List<ParameterUpdate.Place> places) {
    if (layers.get(0) instanceof DenseLayer first) {
      first.sparseInput().allowReordering(places);
    }
  }

  private void learnSlice(float[] features, Pass pass, Loss error, GradientReceiver gradient) {
    Matrix output = forward(features, pass);
    for (int item = 0; item < pass.batchSize(); item++) {
      error.backward(pass.firstItem() + item, output.row(item));
    }
    Pass back = sample == null ? pass : sample.draw(output, outputs(), pass);
    Matrix errors = back.select(output);
    for (int i = layers.size() - 1; i >= 0; i--) {
      errors = layers.get(i).backward(errors, back, gradient);
    }
  }

  private int outputs() {
    return layers.get(layers.size() - 1).outputSize();
  }

  private Matrix forward(float[] features, Pass pass) {
    Matrix numbers = input.reserve(pass.batchSize(), inputs);
    pass.forEachItem(
        2L * inputs,
        item ->
            System.arraycopy(
                features, (pass.firstItem() + item) * inputs, input.row(item), 0, inputs));
    for (Layer layer : layers) {
      numbers = layer.forward(numbers, pass);
    }
    return numbers;
  }
}
