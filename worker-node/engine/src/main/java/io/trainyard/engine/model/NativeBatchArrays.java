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

/** Copies batches into ND4J's native arrays, which it reuses for the last few batch sizes. */
final class NativeBatchArrays {
  private static final int MAX_SIZES = 4;

  private final NetworkLayout layout;
  private final Map<Integer, BatchArrays> bySize =
      new LinkedHashMap<>(8, 0.75f, /* accessOrder= */ true);

  NativeBatchArrays(NetworkLayout layout) {
    this.layout = layout;
  }

  INDArray features(Batch batch) {
    INDArray features = arraysFor(batch.items()).features();
    ((FloatPointer) features.data().pointer()).put(batch.features(), 0, (int) features.length());
    return features;
  }

  INDArray targets(Batch batch) {
    BatchArrays arrays = arraysFor(batch.items());
    float[] targetBuffer = arrays.targetBuffer();
    layout.target().encodeTargets(batch, targetBuffer);
    ((FloatPointer) arrays.targets().data().pointer()).put(targetBuffer, 0, targetBuffer.length);
    return arrays.targets();
  }

  void release() {
    bySize.values().forEach(NativeBatchArrays::close);
    bySize.clear();
  }

  private BatchArrays arraysFor(int batchSize) {
    BatchArrays arrays = bySize.computeIfAbsent(batchSize, this::create);
    if (bySize.size() > MAX_SIZES) {
      Integer eldest = bySize.keySet().iterator().next();
      close(Objects.requireNonNull(bySize.remove(eldest)));
    }
    return arrays;
  }

  private static void close(BatchArrays arrays) {
    arrays.features().close();
    arrays.targets().close();
  }

  private BatchArrays create(int batchSize) {
    List<Integer> network = layout.networkShape();
    long[] shape = new long[network.size() + 1];
    shape[0] = batchSize;
    for (int i = 0; i < network.size(); i++) {
      shape[i + 1] = network.get(i);
    }
    return new BatchArrays(
        Nd4j.createUninitialized(DataType.FLOAT, shape, 'c'),
        Nd4j.createUninitialized(
            DataType.FLOAT, new long[] {batchSize, layout.target().outputSize()}, 'c'),
        new float[batchSize * layout.target().outputSize()]);
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record BatchArrays(INDArray features, INDArray targets, float[] targetBuffer) {}
}
