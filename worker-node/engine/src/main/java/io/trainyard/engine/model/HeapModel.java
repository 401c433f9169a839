package io.trainyard.engine.model;

import io.trainyard.data.item.Batch;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.architecture.DenseArchitecture;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.trees.BlendedTrees;
import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.SimdAvailability;
import io.trainyard.simd.SimdNetwork;
import io.trainyard.simd.SimdNetworkBuilder;
import java.lang.ref.SoftReference;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A small MLP that only predicts, with the same bits as a {@link TrainedModel}. It needs neither
 * DL4J nor a native library, which take seconds to load and keep memory for each thread.
 * Thread-safe.
 */
public final class HeapModel implements PredictingModel {
  /** 12 MB. */
  private static final long MAX_PARAMETERS = 3_000_000;

  /** From so many on, the networks of the folds answer side by side. */
  private static final int ITEMS_WORTH_THREADS = 16;

  private final ModelProvenance provenance;
  private final NetworkLayout layout;
  private final int[] featureOrder;
  private final List<float[]> parameters;
  private final List<BlendedTrees> trees;
  private final @Nullable NoveltyDetector familiarity;
  private final @Nullable LoraAdapters adapters;

  private final Queue<Single> waiting = new ConcurrentLinkedQueue<>();

  /** Their buffers grow with the batches, and can be made again. */
  private SoftReference<List<SimdNetwork>> networks = new SoftReference<>(null);

  /** An item that was asked about alone. The model's lock guards its answer. */
  private static final class Single {
    private final float[] item;
    private float @Nullable [] answer;

    Single(float[] item) {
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
    return provenance.layout().architecture() instanceof DenseArchitecture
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
  public int batchSize() {
    return TrainedModel.batchSize(layout);
  }

  @Override
  public float[][] predict(List<float[]> items) {
    if (items.size() != 1) {
      return compute(items);
    }
    Single own = new Single(items.get(0));
    waiting.add(own);
    return new float[][] {answerWithOthers(own)};
  }

  /** The weights take most of the time, so the items of all waiting threads cost as much as one. */
  private synchronized float[] answerWithOthers(Single own) {
    if (own.answer == null) {
      List<Single> group = new ArrayList<>(List.of(own));
      Stream.generate(waiting::poll)
          .takeWhile(Objects::nonNull)
          .filter(other -> other != own)
          .forEach(group::add);
      float[][] answers = compute(group.stream().map(single -> single.item).toList());
      for (int i = 0; i < answers.length; i++) {
        group.get(i).answer = answers[i];
      }
    }
    return Objects.requireNonNull(own.answer);
  }

  private float[][] compute(List<float[]> items) {
    return TrainedModel.predictInBatches(items, provenance, layout, this::meanAnswers);
  }

  private synchronized float[] meanAnswers(List<float[]> items) {
    Batch batch = new Batch(items.size(), featureOrder);
    items.forEach(batch::add);
    List<SimdNetwork> all = networks();
    float[][] answers = new float[all.size()][];
    IntConsumer ask = i -> answers[i] = trees.get(i).mixInto(answers(all.get(i), batch), batch);
    if (items.size() < ITEMS_WORTH_THREADS) {
      IntStream.range(0, answers.length).forEach(ask);
    } else {
      ComputeThreads.shared().forEach(answers.length, ask);
    }
    return TrainedModel.mean(List.of(answers));
  }

  private float[] answers(SimdNetwork network, Batch batch) {
    float[] answers = network.predict(batch.features(), batch.items());
    for (int item = 0; item < batch.items(); item++) {
      layout.target().activate(answers, item * layout.target().outputs());
    }
    return answers;
  }

  private List<SimdNetwork> networks() {
    List<SimdNetwork> kept = networks.get();
    if (kept == null) {
      kept = parameters.stream().map(this::network).toList();
      networks = new SoftReference<>(kept);
    }
    return kept;
  }

  private SimdNetwork network(float[] numbers) {
    SimdNetworkBuilder layers =
        new SimdNetworkBuilder(FloatBuffer.wrap(numbers), layout.networkShape());
    ((DenseArchitecture) layout.architecture()).addForPrediction(layers, layout.itemShape());
    layers.addDense(layout.target().outputs(), false);
    return layers.build(SharedThreads.INSTANCE);
  }
}
