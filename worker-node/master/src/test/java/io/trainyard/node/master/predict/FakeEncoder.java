package io.trainyard.node.master.predict;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.SeriesModel;
import io.trainyard.system.thread.DaemonThreads;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** An encoder whose embedding of an item repeats the item's first number. Records its use. */
final class FakeEncoder {
  final List<String> events = new CopyOnWriteArrayList<>();
  final List<Integer> batches = new CopyOnWriteArrayList<>();
  final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.named("encoder"));
  final LoadedEncoder loaded = new LoadedEncoder(this::open, this::openForSeries, thread);
  volatile Runnable duringBatch = () -> {};

  static float[] embedding(Embedding embedding, float number) {
    float[] numbers = new float[embedding.size()];
    Arrays.fill(numbers, number);
    return numbers;
  }

  /** Its forecast repeats the first value. */
  private SeriesModel openForSeries(Encoder encoder) {
    events.add("open " + encoder.key());
    return new SeriesModel() {
      @Override
      public List<double[]> forecast(List<ChronosTokens> groups) {
        return groups.stream().map(group -> new double[] {group.members().get(0)[0]}).toList();
      }

      @Override
      public void close() {
        events.add("close " + encoder.key());
      }
    };
  }

  private Embedder open(Embedding embedding) {
    events.add("open " + embedding.size());
    return new Embedder() {
      @Override
      public float[][] embed(List<ItemContent> items) {
        batches.add(items.size());
        duringBatch.run();
        return items.stream()
            .map(item -> embedding(embedding, item.numbers()[0]))
            .toArray(float[][]::new);
      }

      @Override
      public void close() {
        events.add("close " + embedding.size());
      }
    };
  }
}
