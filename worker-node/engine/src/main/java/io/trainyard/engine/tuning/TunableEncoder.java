package io.trainyard.engine.tuning;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.ChunkSize;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.TemporaryFiles;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.simd.SimdAvailability;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An encoder with LoRA adapters and a head, which computes logits and gradients for the items of a
 * file. Callers name items by their position in that file. The trunk processes each item only once.
 * One thread may call it, and it spreads the work over the free threads.
 */
public final class TunableEncoder implements AutoCloseable {
  /** Bounds the heap for the trunk's outputs, and the time for which a request to stop waits. */
  public static final int ITEMS_AT_ONCE = 32;

  private final SplitEncoder encoder;

  private final IntFunction<ItemContent> items;
  private final int logitCount;
  private final int[] usedFeatures;
  private final RowCache trunkCache;
  private final RowCache outputCache;
  private final Embedder trunk;
  private final TuningNetwork network;
  private IntFunction<Optional<float[]>> remoteOutputs = position -> Optional.empty();

  /**
   * Loads the encoder.
   *
   * @param layerSizes the output size of each layer of the head, including the last one
   */
  public TunableEncoder(
      SplitEncoder encoder,
      List<Integer> layerSizes,
      WeightsSource weights,
      IntFunction<ItemContent> items,
      TemporaryFiles files)
      throws IOException {
    this.encoder = encoder;

    this.items = items;
    this.trunkCache = new RowCache(files.create(0), encoder.trunkSize());
    this.logitCount = layerSizes.getLast();
    this.usedFeatures = encoder.usedInputs();
    this.outputCache = new RowCache(files.create(0), outputRowSize());
    try {
      this.trunk = encoder.openTrunk(weights);
    } catch (IOException | RuntimeException e) {
      try (trunkCache;
          outputCache) {
        throw e;
      }
    }
    try {
      this.network = new TuningNetwork(encoder, layerSizes, weights);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      closeTrunk();
      throw e;
    }
  }

  /** Returns whether this JVM has the fast path. Fine-tuning has no slower fallback. */
  public static boolean isAvailable() {
    return SimdAvailability.isAvailable();
  }

  /** Returns the most disk space that the caches and the file of the items take. */
  public static long diskBytes(SplitEncoder encoder, DatasetManifest dataset) {
    return dataset.items() * Float.BYTES * (encoder.trunkSize() + encoder.whole().size())
        + (long) dataset.chunks() * ChunkSize.MAX_BYTES;
  }

  /** Returns the parameters of the head in DL4J's order, followed by those of the adapters. */
  public List<Parameter> parameters() {
    return network.parameters();
  }

  /**
   * Returns the parameters of a head that was trained on the frozen encoder, followed by new
   * adapters. The weights of the inputs that fine-tuning ignores become zero.
   */
  public FloatArray initialParameters(float[] head, long seed) {
    float[] headParameters = head.clone();
    Parameter first = parameters().get(0);
    IntStream.range(0, first.size())
        .filter(at -> encoder.ignores(at % first.columns()))
        .forEach(at -> headParameters[at] = 0);
    return FloatArray.joined(
        List.of(
            FloatArray.of(headParameters), LoraAdapters.initial(encoder.encoder(), seed).values()));
  }

  public void setParameters(float[] values) {
    if (network.setParameters(values)) {
      outputCache.clear();
    }
  }

  public float[][] logits(int[] positions) {
    return Stream.of(evaluate(positions))
        .map(row -> Arrays.copyOf(row, logitCount))
        .toArray(float[][]::new);
  }

  /**
   * Returns an output row for each item, with its logits and then those of its {@link #features}
   * that are not always zero. The rows are cached until the parameters change.
   */
  public float[][] evaluate(int[] positions) {
    for (int position : outputCache.missing(positions)) {
      remoteOutputs.apply(position).ifPresent(row -> outputCache.put(position, row));
    }
    int[] missing = outputCache.missing(positions);
    compute(
        missing,
        network::evaluate,
        (microBatch, outputs) -> {
          for (int i = 0; i < microBatch.items().length; i++) {
            outputCache.put(missing[microBatch.items()[i]], outputs.get(i));
          }
        });
    return IntStream.of(positions).mapToObj(outputCache::get).toArray(float[][]::new);
  }

  public int outputRowSize() {
    return logitCount + usedFeatures.length;
  }

  /**
   * Uses the output rows that other computers have computed, by position. From now on, call {@link
   * #evaluate} only with the parameters that they used.
   */
  public void useRemoteOutputs(IntFunction<Optional<float[]>> outputs) {
    remoteOutputs = outputs;
  }

  /**
   * Returns the gradient of the parameters, summed over the items.
   *
   * @param loss receives an item's logits and its index in {@code positions}, and replaces the
   *     logits with their gradient. It may be called on any thread.
   * @param headOutputs receives the output of each layer of the head for an item, on any thread
   */
  public float[] gradient(
      int[] positions, ObjIntConsumer<float[]> loss, Consumer<List<float[]>> headOutputs) {
    float[] sum = new float[Parameter.sizeOf(parameters())];
    compute(
        positions,
        microBatch -> network.gradient(microBatch, loss, headOutputs),
        (microBatch, term) -> {
          for (int i = 0; i < sum.length; i++) {
            sum[i] += term[i];
          }
        });
    return sum;
  }

  /** Returns the input of the head for an item that has been evaluated. */
  public float[] features(int position) {
    float[] row = outputCache.get(position);
    float[] features = new float[encoder.whole().size()];
    for (int i = 0; i < usedFeatures.length; i++) {
      features[usedFeatures[i]] = row[logitCount + i];
    }
    return features;
  }

  /** Runs micro-batches in parallel. The receiver gets them in a fixed order, on this thread. */
  private <T> void compute(
      int[] positions, Function<MicroBatch, T> pass, BiConsumer<MicroBatch, T> receiver) {
    int atOnce = network.maxConcurrentMicroBatches();
    for (int first = 0; first < positions.length; first += ITEMS_AT_ONCE) {
      int[] chunk =
          Arrays.copyOfRange(positions, first, Math.min(positions.length, first + ITEMS_AT_ONCE));
      List<MicroBatch> microBatches =
          MicroBatch.of(trunkOutputs(chunk), first, encoder::tokenCount);
      for (int from = 0; from < microBatches.size(); from += atOnce) {
        List<MicroBatch> wave =
            microBatches.subList(from, Math.min(microBatches.size(), from + atOnce));
        AtomicReferenceArray<T> results = new AtomicReferenceArray<>(wave.size());
        ComputeThreads.shared().forEach(wave.size(), i -> results.set(i, pass.apply(wave.get(i))));
        IntStream.range(0, wave.size()).forEach(i -> receiver.accept(wave.get(i), results.get(i)));
      }
    }
  }

  private float[][] trunkOutputs(int[] positions) {
    int[] missing = trunkCache.missing(positions);
    int atOnce = Math.min(ITEMS_AT_ONCE, Integer.highestOneBit(trunk.maxBatchSize()));
    for (int first = 0; first < missing.length; first += atOnce) {
      float[][] rows =
          trunk.embed(IntStream.of(missing).skip(first).limit(atOnce).mapToObj(items).toList());
      for (int i = 0; i < rows.length; i++) {
        trunkCache.put(missing[first + i], rows[i]);
      }
    }
    return IntStream.of(positions).mapToObj(trunkCache::get).toArray(float[][]::new);
  }

  @Override
  public void close() throws IOException {
    try (network) {
      closeTrunk();
    }
  }

  private void closeTrunk() throws IOException {
    try (trunkCache;
        outputCache) {
      trunk.close();
    }
  }
}
