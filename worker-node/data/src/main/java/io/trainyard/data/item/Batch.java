package io.trainyard.data.item;

import org.jspecify.annotations.Nullable;

/**
 * A reusable batch: items as floats in the network's input order, and their labels. Not
 * thread-safe.
 */
public final class Batch {
  private final int capacity;
  private final int[] featureOrder;
  private final float[] features;
  private double[] labels;
  private int labelValues = 1;
  private @Nullable PictureAugmenter augmenter;
  private int limit;
  private int items;

  /** Takes, for each input of the network, the index of the item's number that it reads. */
  public Batch(int capacity, int[] featureOrder) {
    this.capacity = capacity;
    this.limit = capacity;
    this.featureOrder = featureOrder.clone();
    this.features = new float[Math.multiplyExact(capacity, featureOrder.length)];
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
  }

  public void add(Chunk chunk, int index) {
    int offset = items * featureOrder.length;
    if (augmenter == null) {
      chunk.copyItem(index, featureOrder, features, offset);
    } else {
      augmenter.copyItem(chunk, index, featureOrder, features, offset);
    }
    addLabel(chunk, index);
    items++;
  }

  private void addLabel(Chunk chunk, int index) {
    if (chunk.labelValues() != labelValues) {
      labelValues = chunk.labelValues();
      labels = new double[Math.multiplyExact(capacity, labelValues)];
    }
    for (int value = 0; value < labelValues; value++) {
      labels[items * labelValues + value] = chunk.labelValue(index, value);
    }
  }

  /** Adds an item of unsigned bytes, with label 0. */
  public void add(byte[] item) {
    int offset = items * featureOrder.length;
    for (int i = 0; i < featureOrder.length; i++) {
      features[offset + i] = (item[featureOrder[i]] & 0xFF) * (1f / 255f);
    }
    labels[items] = 0;
    items++;
  }

  /** Adds an item of the numbers that the network receives, in the item's order, with label 0. */
  public void add(float[] item) {
    int offset = items * featureOrder.length;
    for (int i = 0; i < featureOrder.length; i++) {
      features[offset + i] = item[featureOrder[i]];
    }
    labels[items] = 0;
    items++;
  }

  public int items() {
    return items;
  }

  public int capacity() {
    return capacity;
  }

  /** The live array, item by item; only the first {@link #items()} count. */
  public float[] features() {
    return features;
  }

  /** The live array of the labels' values, item by item; only the first {@link #items()} count. */
  public double[] labels() {
    return labels;
  }

  /** The class of an item whose label is one. */
  public int classOf(int item) {
    return (int) labels[item];
  }
}
