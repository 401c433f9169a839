package io.trainyard.engine.model;

import io.trainyard.data.item.Batch;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.probe.LayerObserver;
import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.SimdAvailability;
import io.trainyard.simd.SimdNetwork;
import java.lang.ref.SoftReference;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A small MLP for inference only, whose parameters are in the Java heap. It gives the same bits as
 * a {@link TrainedModel}, but needs neither DL4J nor the native libraries, which take seconds to
 * load and keep memory for each thread. Thread-safe.
 */
public final class HeapModel implements PredictingModel {
  /** The parameters of all networks take at most 12 MB. */
  private static final long MAX_PARAMETERS = 3_000_000;

  /** From this batch size on, the networks of the folds run in parallel. */
  private static final int MIN_ITEMS_FOR_THREADS = 16;

  private final ModelProvenance provenance;
  private final NetworkLayout layout;
  private final int[] featureOrder;
  private final List<float[]> parameters;
  private final List<BlendedTrees> trees;
  private final @Nullable NoveltyDetector familiarity;
  private final @Nullable LoraAdapters adapters;

  private final Queue<Request> waiting = new ConcurrentLinkedQueue<>();

  /** The networks' buffers grow with the batch size, so the garbage collector may drop them. */
  private SoftReference<List<SimdNetwork>> networks = new SoftReference<>(null);

  /** A request for a single item. The model's lock guards its output. */
  private static final class Request {
    private final float[] item;
    private float @Nullable [] output;

    Request(float[] item) {
      this.item = item;
    }
  }

  HeapModel(
      ModelProvenance provenance,
      List<float[]> parameters,
      List<BlendedTrees> trees,
      @Nullable NoveltyDetector familiarity,
      @Nullable LoraAdapters adapters) {
    this.provenance = provenance;
    this.layout = provenance.layout();
    this.featureOrder = layout.featureOrder();
    this.parameters = List.copyOf(parameters);
    this.trees = List.copyOf(trees);
    this.familiarity = familiarity;
    this.adapters = adapters;
  }

  static boolean supports(ModelProvenance provenance) {
    return provenance.layout().description().input().isVector()
        && provenance.totalParameterCount() <= MAX_PARAMETERS
        && SimdAvailability.isAvailable();
  }

  @Override
  public ModelProvenance provenance() {
    return provenance;
  }

  @Override
  public @Nullable NoveltyDetector familiarity() {
    return familiarity;
  }

  @Override
  public @Nullable LoraAdapters adapters() {
    return adapters;
  }

  @Override
  public FloatArray firstParameters() {
    return FloatArray.of(parameters.get(0));
  }

  @Override
  public int batchSize() {
    return TrainedModel.batchSize(layout);
  }

  @Override
  public float[][] predict(List<float[]> items) {
    if (items.size() != 1) {
      return predictBatch(items);
    }
    Request own = new Request(items.get(0));
    waiting.add(own);
    return new float[][] {predictWithWaiting(own)};
  }

  @Override
  public Map<String, float[]> layerOutputs(float[] item) {
    Map<String, float[]> outputs = new HashMap<>();
    Batch batch = new Batch(1, featureOrder);
    batch.add(item);
    var _ =
        SimdLayers.observed(
                layout.description(),
                FloatBuffer.wrap(parameters.get(0)),
                LayerObserver.storingIn(outputs))
            .predict(batch.features(), 1);
    return outputs;
  }

  /**
   * Predicts the items of all waiting threads as one batch. Reading the weights takes most of the
   * time, so the batch costs about as much as one item.
   */
  private synchronized float[] predictWithWaiting(Request own) {
    if (own.output == null) {
      List<Request> group = new ArrayList<>(List.of(own));
      Stream.generate(waiting::poll)
          .takeWhile(Objects::nonNull)
          .filter(other -> other != own)
          .forEach(group::add);
      float[][] outputs = predictBatch(group.stream().map(request -> request.item).toList());
      for (int i = 0; i < outputs.length; i++) {
        group.get(i).output = outputs[i];
      }
    }
    return Objects.requireNonNull(own.output);
  }

  private float[][] predictBatch(List<float[]> items) {
    return TrainedModel.predictInBatches(items, provenance, layout, this::meanOutputs);
  }

  private synchronized float[] meanOutputs(List<float[]> items) {
    Batch batch = new Batch(items.size(), featureOrder);
    items.forEach(batch::add);
    List<SimdNetwork> all = networks();
    float[][] outputs = new float[all.size()][];
    IntConsumer predictOne =
        i -> outputs[i] = trees.get(i).blendInto(outputs(all.get(i), batch), batch);
    if (items.size() < MIN_ITEMS_FOR_THREADS) {
      IntStream.range(0, outputs.length).forEach(predictOne);
    } else {
      ComputeThreads.shared().forEach(outputs.length, predictOne);
    }
    return TrainedModel.mean(List.of(outputs));
  }

  private float[] outputs(SimdNetwork network, Batch batch) {
    return layout
        .mirrorAveraging(provenance.hyperparameters())
        .map(averaging -> averaging.meanOutputs(batch, view -> outputsOfOnePass(network, view)))
        .orElseGet(() -> outputsOfOnePass(network, batch));
  }

  private float[] outputsOfOnePass(SimdNetwork network, Batch batch) {
    float[] outputs = network.predict(batch.features(), batch.items());
    for (int item = 0; item < batch.items(); item++) {
      layout.target().activate(outputs, item * layout.target().outputSize());
    }
    return outputs;
  }

  private List<SimdNetwork> networks() {
    List<SimdNetwork> cached = networks.get();
    if (cached == null) {
      cached = parameters.stream().map(this::network).toList();
      networks = new SoftReference<>(cached);
    }
    return cached;
  }

  private SimdNetwork network(float[] weights) {
    return SimdLayers.of(layout.description(), FloatBuffer.wrap(weights))
        .build(SharedThreads.INSTANCE);
  }
}
