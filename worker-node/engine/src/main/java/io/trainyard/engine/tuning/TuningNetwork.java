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
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/** The tail of an encoder and the head. Several threads may compute, with the same parameters. */
final class TuningNetwork implements AutoCloseable {
  /** The part of the heap for the passes that run at a time. */
  private static final double HEAP_SHARE = 1 / 3.0;

  private final SplitEncoder encoder;
  private final SafetensorsFile weights;
  private final DenseHead head;
  private final LoadedTail tail;
  private final List<Parameter> parameters;

  private float[] values = {};

  /** Soft, because the frozen model may need their heap for its folds. */
  private final Deque<SoftReference<TailPass>> idle = new ConcurrentLinkedDeque<>();

  TuningNetwork(SplitEncoder encoder, List<Integer> units, WeightsSource source)
      throws IOException {
    this.encoder = encoder;
    this.weights = new SafetensorsFile(source.path(encoder.encoder().files().get(0)));
    this.head = new DenseHead(encoder, units);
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
   * How many micro-batches fit into the heap, each with its gradient. Further threads help with
   * their rows.
   */
  int maxConcurrentMicroBatches() {
    long each =
        TailPass.MAX_TOKENS * tail.transformer().bytesPerToken()
            + (long) Float.BYTES * values.length;
    return Integer.highestOneBit(
        (int) Math.max(1, Runtime.getRuntime().maxMemory() * HEAP_SHARE / each));
  }

  /** Returns whether they differ from the last ones. No pass may run meanwhile. */
  boolean setParameters(float[] next) {
    if (Arrays.equals(values, next)) {
      return false;
    }
    values = next.clone();
    tail.transformer().setAdapters(values, SharedThreads.INSTANCE);
    return true;
  }

  /** For each item, a row of the {@link OutputCache}. */
  List<float[]> evaluate(MicroBatch part) {
    return withPass(
        pass ->
            forward(pass, part).stream()
                .map(item -> joined(List.of(item.getLast(), item.getFirst())))
                .toList());
  }

  /** See {@link TunableEncoder#gradient}. */
  float[] gradient(MicroBatch part, ObjIntConsumer<float[]> loss) {
    return withPass(pass -> backward(pass, part, forward(pass, part), loss));
  }

  private List<Deque<float[]>> forward(TailPass pass, MicroBatch part) {
    List<float[]> embeddings =
        pass.forward(
            Stream.of(part.trunkOutputs())
                .flatMap(row -> encoder.sequences(row, weights).stream())
                .toList());
    int each = embeddings.size() / part.items().length;
    List<Deque<float[]>> items = new ArrayList<>();
    for (int i = 0; i < part.items().length; i++) {
      List<float[]> features = new ArrayList<>(embeddings.subList(i * each, (i + 1) * each));
      features.add(0, Arrays.copyOf(part.trunkOutputs()[i], encoder.tabularSize()));
      items.add(head.forward(values, joined(features)));
    }
    return items;
  }

  private float[] backward(
      TailPass pass, MicroBatch part, List<Deque<float[]>> items, ObjIntConsumer<float[]> loss) {
    int width = encoder.encoder().embeddingSize();
    float[] gradient = new float[values.length];
    List<float[]> errors = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      loss.accept(items.get(i).getLast(), part.items()[i]);
      float[] error = head.backward(values, items.get(i), gradient);
      for (int at = encoder.tabularSize(); at < error.length; at += width) {
        errors.add(Arrays.copyOfRange(error, at, at + width));
      }
    }
    pass.backward(errors, gradient);
    return gradient;
  }

  private <T> T withPass(Function<TailPass, T> work) {
    TailPass pass =
        Optional.ofNullable(idle.poll())
            .map(SoftReference::get)
            .orElseGet(() -> new TailPass(tail.transformer(), encoder.encoder().embeddingSize()));
    T result = work.apply(pass);
    idle.push(new SoftReference<>(pass));
    return result;
  }

  private static float[] joined(List<float[]> parts) {
    return FloatArray.joined(parts.stream().map(FloatArray::of).toList()).toArray();
  }

  @Override
  public void close() {
    idle.clear();
    tail.close();
  }
}
