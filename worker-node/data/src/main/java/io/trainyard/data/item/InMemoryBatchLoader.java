package io.trainyard.data.item;

import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** A pass over items that can be read in any order. Not thread-safe. */
final class InMemoryBatchLoader implements BatchLoader {
  private final int items;
  private final ObjIntConsumer<Batch> adder;
  private final IntUnaryOperator order;
  private int position;

  private InMemoryBatchLoader(int items, ObjIntConsumer<Batch> adder, IntUnaryOperator order) {
    this.items = items;
    this.adder = adder;
    this.order = order;
  }

  /** The adder copies the item with a given index into a batch. */
  static BatchLoader inOrder(int items, ObjIntConsumer<Batch> adder) {
    return new InMemoryBatchLoader(items, adder, IntUnaryOperator.identity());
  }

  static BatchLoader selected(int[] indices, ObjIntConsumer<Batch> adder) {
    return new InMemoryBatchLoader(indices.length, adder, position -> indices[position]);
  }

  static BatchLoader shuffled(int items, ObjIntConsumer<Batch> adder, long seed, int epoch) {
    int[] order = IntStream.range(0, items).toArray();
    Shuffle.shuffle(order, new SplittableRandom(SeedMixer.mix(seed, epoch)));
    return new InMemoryBatchLoader(items, adder, position -> order[position]);
  }

  /**
   * Shuffles so that an item has the same position in its batch in every epoch. A worker that
   * trains on the same part of each batch then meets the same items again.
   */
  static BatchLoader shuffledByPlace(
      int items, ObjIntConsumer<Batch> adder, long seed, int epoch, int batchSize) {
    int[] order = IntStream.range(0, items).toArray();
    Shuffle.shuffle(order, new SplittableRandom(SeedMixer.mix(seed)));
    SplittableRandom random = new SplittableRandom(SeedMixer.mix(seed, epoch));
    for (int at = items - 1; at >= batchSize; at--) {
      int other = at - batchSize * random.nextInt(at / batchSize + 1);
      int item = order[at];
      order[at] = order[other];
      order[other] = item;
    }
    return new InMemoryBatchLoader(items, adder, position -> order[position]);
  }

  @Override
  public boolean next(Batch batch) {
    batch.clear();
    while (position < items && !batch.isFull()) {
      adder.accept(batch, order.applyAsInt(position));
      position++;
    }
    batch.copyAdded();
    return batch.items() > 0;
  }

  @Override
  public long skip(long wanted) {
    int skipped = (int) Math.min(wanted, items - position);
    position += skipped;
    return skipped;
  }

  @Override
  public boolean rewind(long count) {
    if (count > position) {
      return false;
    }
    position -= (int) count;
    return true;
  }
}
