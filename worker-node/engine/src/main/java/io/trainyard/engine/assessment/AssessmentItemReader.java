package io.trainyard.engine.assessment;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.ItemPosition;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads the items of a finished training in the form in which its networks receive them. */
record AssessmentItemReader(FinishedTraining training) {

  /** The items that are held in memory take at most 16 MB. */
  private static final int MAX_FLOATS_IN_MEMORY = 4_000_000;

  @SuppressWarnings("ArrayRecordComponent") // Items are never compared.
  record Item(ItemPosition position, double[] label, float[] features) {
    int classIndex() {
      return (int) label[0];
    }
  }

  int itemSize() {
    return training.job().layout().itemShape().size();
  }

  int maxItemsInMemory() {
    return Math.max(1, MAX_FLOATS_IN_MEMORY / itemSize());
  }

  /**
   * Passes on the first items of a split in batches. Stored splits are interleaved, so these are a
   * fair sample.
   */
  void readFirst(Split split, long count, Consumer<List<Item>> receiver) throws IOException {
    Batch batch = newBatch(training.model().batchSize());
    try (BatchLoader stream = training.job().split(split).inOrder()) {
      for (long next = 0; next < count && stream.next(batch); next += batch.items()) {
        long start = next;
        int size = (int) Math.min(batch.items(), count - start);
        receiver.accept(
            IntStream.range(0, size)
                .mapToObj(i -> item(batch, i, new ItemPosition(split, start + i)))
                .toList());
        training.cancelCheck().run();
      }
    }
  }

  /** Returns the items at these positions, and reads each split at most once. */
  Map<ItemPosition, Item> readAt(List<ItemPosition> positions) throws IOException {
    Map<ItemPosition, Item> items = new HashMap<>();
    List<ItemPosition> sorted =
        positions.stream().distinct().sorted(ItemPosition.IN_ORDER).toList();
    for (Split split : Split.values()) {
      List<ItemPosition> ofSplit =
          sorted.stream().filter(position -> position.split() == split).toList();
      if (!ofSplit.isEmpty()) {
        read(split, ofSplit, items);
      }
    }
    return items;
  }

  private void read(Split split, List<ItemPosition> ascending, Map<ItemPosition, Item> into)
      throws IOException {
    Batch batch = newBatch(1);
    try (BatchLoader stream = training.job().split(split).inOrder()) {
      long next = 0;
      for (ItemPosition position : ascending) {
        stream.skip(position.index() - next);
        if (!stream.next(batch)) {
          throw new IOException("the dataset has no item at " + position);
        }
        into.put(position, item(batch, 0, position));
        next = position.index() + 1;
        training.cancelCheck().run();
      }
    }
  }

  private Batch newBatch(int capacity) {
    return new Batch(capacity, IntStream.range(0, itemSize()).toArray());
  }

  private Item item(Batch batch, int index, ItemPosition position) {
    int size = batch.features().length / batch.capacity();
    return new Item(
        position,
        batch.labelOf(index),
        Arrays.copyOfRange(batch.features(), index * size, (index + 1) * size));
  }
}
