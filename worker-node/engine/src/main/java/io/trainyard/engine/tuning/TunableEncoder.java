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
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An encoder and a head that learn the items of a file, which callers name by position. The trunk
 * sees each item once. For one thread, which spreads the work over the free ones.
 */
public final class TunableEncoder implements AutoCloseable {
  /** Bounds the heap for the rows of the trunk, and the time for which a stop waits. */
  public static final int ITEMS_AT_ONCE = 32;

  private final SplitEncoder encoder;

  private final IntFunction<ItemContent> items;
  private final RowCache trunkCache;
  private final OutputCache outputCache;
  private final Embedder trunk;
  private final TuningNetwork network;
  private IntFunction<Optional<float[]>> remoteOutputs = position -> Optional.empty();

  /** Loads the encoder. Takes the units of each of the head's layers, the last one included. */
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
    this.outputCache =
        new OutputCache(files.create(0), encoder, layerSizes.get(layerSizes.size() - 1));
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

  /** There are no slow layers to fall back on. */
  public static boolean isAvailable() {
    return SimdAvailability.isAvailable();
  }

  /** What its files and that of the items take at most. */
  public static long diskBytes(SplitEncoder encoder, DatasetManifest dataset) {
    return dataset.items() * Float.BYTES * (encoder.trunkSize() + encoder.whole().size())
        + (long) dataset.chunks() * ChunkSize.MAX_BYTES;
  }

  /** Those of the head in DL4J's order, and then the adapters. */
  public List<Parameter> parameters() {
    return network.parameters();
  }

  /**
   * The parameters of a head that has learned behind the frozen encoder, followed by new adapters.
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
      outputCache.rows().clear();
    }
  }

  /** The sums of the head's last layer for each item. */
  public float[][] logits(int[] positions) {
    return Stream.of(evaluate(positions)).map(outputCache::logits).toArray(float[][]::new);
  }

  /**
   * The outputs and the {@link #features} of each item in one row, computed once for these
   * parameters.
   */
  public float[][] evaluate(int[] positions) {
    RowCache rows = outputCache.rows();
    for (int position : rows.missing(positions)) {
      remoteOutputs.apply(position).ifPresent(row -> rows.put(position, row));
    }
    int[] missing = rows.missing(positions);
    compute(
        missing,
        network::evaluate,
        (microBatch, outputs) -> {
          for (int i = 0; i < microBatch.items().length; i++) {
            rows.put(missing[microBatch.items()[i]], outputs.get(i));
          }
        });
    return IntStream.of(positions).mapToObj(rows::get).toArray(float[][]::new);
  }

  public int outputRowSize() {
    return outputCache.size();
  }

  /**
   * Takes the {@link #evaluate} of other computers, by position. From now on, answer only with
   * their parameters.
   */
  public void useRemoteOutputs(IntFunction<Optional<float[]>> outputs) {
    remoteOutputs = outputs;
  }

  /**
   * The gradient of the parameters, summed over the items.
   *
   * @param loss turns the outputs of the item at a place of the batch into their gradient; on any
   *     thread
   */
  public float[] gradient(int[] positions, ObjIntConsumer<float[]> loss) {
    float[] sum = new float[Parameter.sizeOf(parameters())];
    compute(
        positions,
        microBatch -> network.gradient(microBatch, loss),
        (microBatch, term) -> {
          for (int i = 0; i < sum.length; i++) {
            sum[i] += term[i];
          }
        });
    return sum;
  }

  /** What the head receives for an item that has been answered. */
  public float[] features(int position) {
    return outputCache.features(position);
  }

  /** The receiver gets the results in a fixed order, on the calling thread. */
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
