package io.trainyard.node.simulation.sharing;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemSelector;
import io.trainyard.data.item.SplitData;
import io.trainyard.node.simulation.VirtualProcess;
import io.trainyard.node.simulation.VirtualThread;
import io.trainyard.node.simulation.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A simulated computer, whose time passes while it reads the items of a step. */
class Computer {
  static final long ITEM_NANOS = 4_000_000;

  /** The optimizer takes this long in each step, however few items that has. */
  static final long STEP_NANOS = 6 * ITEM_NANOS;

  final String name;
  final VirtualTime time;

  double slowness = 1;
  long trainedItems;
  long predictedItems;

  /** How often it has trained on each item that it has selected from a part. */
  final Map<Integer, Integer> uses = new HashMap<>();

  VirtualProcess process;
  VirtualThread thread;

  Computer(String name, VirtualTime time) {
    this.name = name;
    this.time = time;
    this.process = new VirtualProcess(name, time);
    this.thread = new VirtualThread(process);
  }

  /** Kills the process, and creates one that does nothing yet. */
  void replaceProcess() {
    process.kill();
    process = new VirtualProcess(name, time);
    thread = new VirtualThread(process);
  }

  /** Returns the split as an owner has it whose memory holds all of it. */
  SplitData inMemory(InMemorySplitData data) {
    return new Selectable(data);
  }

  /** Returns the split without a way to select items. */
  SplitData streamed(InMemorySplitData data) {
    return new Timed(data);
  }

  BatchLoader select(InMemorySplitData data, int[] indices) {
    // A task mixes its items.
    if (IntStream.range(1, indices.length).allMatch(i -> indices[i] > indices[i - 1])
        && indices.length > 8) {
      return predicting(data.select(indices));
    }
    Arrays.stream(indices).forEach(index -> uses.merge(index, 1, Integer::sum));
    return training(data.select(indices));
  }

  private BatchLoader training(BatchLoader items) {
    return new Loader(
        items,
        count -> {
          work(STEP_NANOS + count * ITEM_NANOS);
          trainedItems += count;
        });
  }

  BatchLoader predicting(BatchLoader items) {
    return new Loader(
        items,
        count -> {
          work(count * ITEM_NANOS / 3);
          predictedItems += count;
        });
  }

  private void work(long nanos) {
    thread.sleep(Duration.ofNanos(Math.round(slowness * nanos)));
  }

  private class Timed implements SplitData {
    final InMemorySplitData data;

    Timed(InMemorySplitData data) {
      this.data = data;
    }

    @Override
    public long items() {
      return data.items();
    }

    @Override
    public int partSize() {
      return data.partSize();
    }

    @Override
    public BatchLoader shuffled(long seed, int epoch) {
      return training(data.shuffled(seed, epoch));
    }

    @Override
    public BatchLoader inOrder() {
      return predicting(data.inOrder());
    }
  }

  private final class Selectable extends Timed implements ItemSelector {
    Selectable(InMemorySplitData data) {
      super(data);
    }

    @Override
    public BatchLoader select(int[] indices) {
      return Computer.this.select(data, indices);
    }
  }

  /** Reading only the labels takes no time. */
  private record Loader(BatchLoader items, IntConsumer read) implements BatchLoader {
    @Override
    public boolean next(Batch batch) throws IOException {
      boolean more = items.next(batch);
      if (more && batch.features().length > 0) {
        read.accept(batch.items());
      }
      return more;
    }

    @Override
    public long skip(long count) throws IOException {
      return items.skip(count);
    }

    @Override
    public boolean rewind(long count) {
      return items.rewind(count);
    }
  }
}
