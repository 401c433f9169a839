package io.trainyard.engine.tuning;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.graph.SafetensorsFile;
import io.trainyard.engine.vectors.SharedThreads;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * The trained parts of fine-tuning: the tail of an encoder, and the head. Several threads may
 * compute at a time, with the same parameters.
 */
final class TuningNetwork implements AutoCloseable {
  /** The fraction of the heap for the passes that run at a time. */
  private static final double HEAP_FRACTION = 1 / 3.0;

  private final SplitEncoder encoder;
  private final SafetensorsFile weights;
  private final DenseHead head;
  private final LoadedTail tail;
  private final List<Parameter> parameters;

  private float[] parameterValues = {};

  /** The references are soft, because the folds of the frozen model may need this heap. */
  private final Deque<SoftReference<TailPass>> idlePasses = new ConcurrentLinkedDeque<>();

  TuningNetwork(SplitEncoder encoder, List<Integer> layerSizes, WeightsSource source)
      throws IOException {
    this.encoder = encoder;
    this.weights = new SafetensorsFile(source.path(encoder.encoder().files().get(0)));
    this.head = new DenseHead(encoder, layerSizes);
    this.parameters =
        Stream.of(head.parameters(), LoraAdapters.parametersOf(encoder.encoder()))
            .flatMap(List::stream)
            .toList();

    this.tail = new LoadedTail(encoder, weights, Parameter.sizeOf(head.parameters()));
  }

  List<Parameter> parameters() {
    return parameters;
  }

  /**
   * Returns how many micro-batches fit into the heap, each with its gradient. Further threads help
   * with their rows.
   */
  int maxConcurrentMicroBatches() {
    long bytesPerPass =
        TailPass.MAX_TOKENS * tail.transformer().bytesPerToken()
            + (long) Float.BYTES * parameterValues.length;
    return Integer.highestOneBit(
        (int) Math.max(1, Runtime.getRuntime().maxMemory() * HEAP_FRACTION / bytesPerPass));
  }

  /** Returns whether the parameters differ from the last ones. No pass may run meanwhile. */
  boolean setParameters(float[] next) {
    if (Arrays.equals(parameterValues, next)) {
      return false;
    }
    parameterValues = next.clone();
    tail.transformer().setAdapters(parameterValues, SharedThreads.INSTANCE);
    return true;
  }

  /** Computes {@link TunableEncoder#evaluate} for one micro-batch. */
  List<float[]> evaluate(MicroBatch microBatch) {
    return withPass(pass ->
        forward(pass, microBatch).stream()
            .map(item -> joined(List.of(item.getLast(), item.getFirst())))
            .toList());
  }

  /** Computes {@link TunableEncoder#gradient} for one micro-batch. */
  float[] gradient(
      MicroBatch microBatch, ObjIntConsumer<float[]> loss, Consumer<List<float[]>> headOutputs) {
    return withPass(pass -> {
      List<Deque<float[]>> items = forward(pass, microBatch);
      items.forEach(item -> headOutputs.accept(item.stream().skip(1).toList()));
      return backward(pass, microBatch, items, loss);
    });
  }

  private List<Deque<float[]>> forward(TailPass pass, MicroBatch microBatch) {
    List<float[]> embeddings =
        pass.forward(
            Stream.of(microBatch.trunkOutputs())
                .flatMap(row -> encoder.sequences(row, weights).stream())
                .toList());
    int sequencesPerItem = embeddings.size() / microBatch.items().length;
    List<Deque<float[]>> items = new ArrayList<>();
    for (int i = 0; i < microBatch.items().length; i++) {
      List<float[]> features =
          new ArrayList<>(embeddings.subList(i * sequencesPerItem, (i + 1) * sequencesPerItem));
      features.add(0, Arrays.copyOf(microBatch.trunkOutputs()[i], encoder.tabularSize()));
      items.add(head.forward(parameterValues, joined(features)));
    }
    return items;
  }

  private float[] backward(
      TailPass pass,
      MicroBatch microBatch,
      List<Deque<float[]>> items,
      ObjIntConsumer<float[]> loss) {
    int width = encoder.encoder().embeddingSize();
    float[] gradient = new float[parameterValues.length];
    List<float[]> gradEmbeddings = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      loss.accept(items.get(i).getLast(), microBatch.items()[i]);
      float[] gradFeatures = head.backward(parameterValues, items.get(i), gradient);
      for (int at = encoder.tabularSize(); at < gradFeatures.length; at += width) {
        gradEmbeddings.add(Arrays.copyOfRange(gradFeatures, at, at + width));
      }
    }
    pass.backward(gradEmbeddings, gradient);
    return gradient;
  }

  private <T> T withPass(Function<TailPass, T> work) {
    TailPass pass =
        Optional.ofNullable(idlePasses.poll())
            .map(SoftReference::get)
            .orElseGet(() -> new TailPass(tail.transformer(), encoder.encoder().embeddingSize()));
    T result = work.apply(pass);
    idlePasses.push(new SoftReference<>(pass));
    return result;
  }

  private static float[] joined(List<float[]> parts) {
    return FloatArray.joined(parts.stream().map(FloatArray::of).toList()).toArray();
  }

  @Override
  public void close() {
    idlePasses.clear();
    tail.close();
  }
}
