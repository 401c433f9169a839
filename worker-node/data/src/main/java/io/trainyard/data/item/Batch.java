package io.trainyard.data.item;

import io.trainyard.data.item.augmentation.PictureAugmenter;
import io.trainyard.data.threads.ComputeThreads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A reusable batch: items as floats in the network's input order, and their labels. Not
 * thread-safe.
 */
public final class Batch {
  /** Copying fewer floats than this takes less time than handing them to another thread. */
  private static final int MIN_NUMBERS_OF_PIECE = 16_000;

  /** Fewer floats than this are copied faster one by one than in bulk. */
  private static final int MIN_NUMBERS_IN_BULK = 64;

  private final int capacity;
  private final int size;

  /** Empty while it is the plain order and unused, because it is as large as an item. */
  private int[] featureOrder;

  private final boolean copiesInBulk;
  private final float[] features;
  private double[] labels;
  private int labelValues = 1;
  private @Nullable PictureAugmenter augmenter;
  private int limit;
  private int items;
  private final List<Source> uncopied = new ArrayList<>();

  private record Source(Chunk chunk, int index) {}

  /** Takes, for each input of the network, the index of the item's value that it reads. */
  public Batch(int capacity, int[] featureOrder) {
    this.capacity = capacity;
    this.limit = capacity;
    this.size = featureOrder.length;
    this.copiesInBulk =
        size >= MIN_NUMBERS_IN_BULK && IntStream.range(0, size).allMatch(i -> featureOrder[i] == i);
    this.featureOrder = copiesInBulk ? new int[0] : featureOrder.clone();
    this.features = new float[Math.multiplyExact(capacity, size)];
    this.labels = new double[capacity];
  }

  public void clear() {
    items = 0;
  }

  /** Sets after how many items the batch is full, at most its capacity. */
  public void setLimit(int items) {
    if (items < 1 || items > capacity) {
      throw new IllegalArgumentException("a limit from 1 to " + capacity + ", not " + items);
    }
    limit = items;
  }

  public boolean isFull() {
    return items == limit;
  }

  /** From now on, the augmenter changes all items from chunks. */
  public void augmentWith(PictureAugmenter changing) {
    augmenter = changing;
    featureOrder = copiesInBulk ? IntStream.range(0, size).toArray() : featureOrder;
  }

  public void add(Chunk chunk, int index) {
    addLater(chunk, index);
    copyAdded();
  }

  /** Adds an item whose label and values the next {@link #copyAdded} copies. */
  void addLater(Chunk chunk, int index) {
    uncopied.add(new Source(chunk, index));
    reserveLabels(chunk);
    items++;
  }

  /** Copies and augments the items on the free threads. */
  void copyAdded() {
    int count = uncopied.size();
    long worthwhile = (long) count * size / MIN_NUMBERS_OF_PIECE;
    ComputeThreads threads = ComputeThreads.shared();
    int pieces = count > 1 ? (int) Math.min(worthwhile, threads.free()) : 1;
    PictureAugmenter first = augmenter;
    if (pieces <= 1) {
      copy(0, count, first);
    } else {
      threads.forEach(
          pieces,
          i -> {
            int from = i * count / pieces;
            copy(from, (i + 1) * count / pieces, first == null ? null : first.after(from));
          });
      if (first != null) {
        first.skip(count);
      }
    }
    uncopied.clear();
  }

  private void copy(int from, int to, @Nullable PictureAugmenter changing) {
    for (int i = from; i < to; i++) {
      Source source = uncopied.get(i);
      int item = items - uncopied.size() + i;
      int offset = item * size;
      copyLabel(source.chunk, source.index, item);
      if (changing != null) {
        changing.copyItem(source.chunk, source.index, featureOrder, features, offset);
      } else if (copiesInBulk) {
        source.chunk.copyInOrder(source.index, features, offset, size);
      } else {
        source.chunk.copyItem(source.index, featureOrder, features, offset);
      }
    }
  }

  private void reserveLabels(Chunk chunk) {
    if (chunk.labelValues() != labelValues) {
      labelValues = chunk.labelValues();
      labels = new double[Math.multiplyExact(capacity, labelValues)];
    }
  }

  private void copyLabel(Chunk chunk, int index, int item) {
    for (int value = 0; value < labelValues; value++) {
      labels[item * labelValues + value] = chunk.labelValue(index, value);
    }
  }

  /** Adds an item of unsigned bytes, with label 0. */
  public void add(byte[] item) {
    int offset = items * size;
    for (int i = 0; i < size; i++) {
      features[offset + i] = (item[copiesInBulk ? i : featureOrder[i]] & 0xFF) * (1f / 255f);
    }
    labels[items] = 0;
    items++;
  }

  /** Adds an item of floats in the item's order, with label 0. */
  public void add(float[] item) {
    copyNumbers(item);
    labels[items] = 0;
    items++;
  }

  /** Adds other values in place of those of a chunk's item, with that item's label. */
  void add(float[] numbers, Chunk labelled, int index) {
    copyNumbers(numbers);
    reserveLabels(labelled);
    copyLabel(labelled, index, items);
    items++;
  }

  private void copyNumbers(float[] item) {
    int offset = items * size;
    if (copiesInBulk) {
      System.arraycopy(item, 0, features, offset, size);
      return;
    }
    for (int i = 0; i < size; i++) {
      features[offset + i] = item[featureOrder[i]];
    }
  }

  public int items() {
    return items;
  }

  public int capacity() {
    return capacity;
  }

  /** Returns the array itself, as (item, feature). The first {@link #items()} are valid. */
  public float[] features() {
    return features;
  }

  /** Returns the array itself, as (item, label value). The first {@link #items()} are valid. */
  public double[] labels() {
    return labels;
  }

  /** Sets the label of a batch that has a single item. */
  public void setOnlyLabel(double[] values) {
    labelValues = values.length;
    labels = values;
  }

  public double[] labelOf(int item) {
    return Arrays.copyOfRange(labels, item * labelValues, (item + 1) * labelValues);
  }

  public int classOf(int item) {
    return (int) labels[item];
  }
}
