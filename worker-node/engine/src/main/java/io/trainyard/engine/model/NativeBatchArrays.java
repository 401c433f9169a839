package io.trainyard.engine.model;

import io.trainyard.data.item.Batch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bytedeco.javacpp.FloatPointer;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/** The native arrays for batches: a reusable pair for each of the last few batch sizes. */
final class NativeBatchArrays {
  private static final int MAX_SIZES = 4;

  private final NetworkLayout layout;
  private final Map<Integer, Pair> bySize = new LinkedHashMap<>(8, 0.75f, /* accessOrder= */ true);

  NativeBatchArrays(NetworkLayout layout) {
    this.layout = layout;
  }

  INDArray features(Batch batch) {
    INDArray features = pair(batch.items()).features();
    ((FloatPointer) features.data().pointer()).put(batch.features(), 0, (int) features.length());
    return features;
  }

  INDArray targets(Batch batch) {
    Pair pair = pair(batch.items());
    float[] answers = pair.answers();
    layout.target().encode(batch, answers);
    ((FloatPointer) pair.targets().data().pointer()).put(answers, 0, answers.length);
    return pair.targets();
  }

  void release() {
    bySize.values().forEach(NativeBatchArrays::close);
    bySize.clear();
  }

  private Pair pair(int items) {
    Pair pair = bySize.computeIfAbsent(items, this::create);
    if (bySize.size() > MAX_SIZES) {
      Integer eldest = bySize.keySet().iterator().next();
      close(Objects.requireNonNull(bySize.remove(eldest)));
    }
    return pair;
  }

  private static void close(Pair pair) {
    pair.features().close();
    pair.targets().close();
  }

  private Pair create(int items) {
    List<Integer> network = layout.networkShape();
    long[] shape = new long[network.size() + 1];
    shape[0] = items;
    for (int i = 0; i < network.size(); i++) {
      shape[i + 1] = network.get(i);
    }
    return new Pair(
        Nd4j.createUninitialized(DataType.FLOAT, shape, 'c'),
        Nd4j.createUninitialized(
            DataType.FLOAT, new long[] {items, layout.target().outputs()}, 'c'),
        new float[items * layout.target().outputs()]);
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Pair(INDArray features, INDArray targets, float[] answers) {}
}
