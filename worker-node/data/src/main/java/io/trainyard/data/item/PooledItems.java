package io.trainyard.data.item;

import java.util.stream.IntStream;

/** The training and validation items together, at the positions of a {@link FoldAssignment}. */
public record PooledItems(InMemorySplitData training, InMemorySplitData validation) {
  public int items() {
    return Math.toIntExact(training.items() + validation.items());
  }

  public Split splitOf(int position) {
    return position < training.items() ? Split.TRAINING : Split.VALIDATION;
  }

  /** The index of an item in its split. */
  public int indexOf(int position) {
    return position < training.items() ? position : position - (int) training.items();
  }

  /** The first value of an item's label. */
  public double labelOf(int position) {
    return dataOf(position).label(indexOf(position));
  }

  /** The items at these positions, which are not copied. */
  public SplitData select(IntStream positions) {
    int[] selected = positions.toArray();
    return new SplitData() {
      @Override
      public long items() {
        return selected.length;
      }

      @Override
      public ItemStream shuffled(long seed, int epoch) {
        return InMemoryItemStream.shuffled(selected.length, this::add, seed, epoch);
      }

      @Override
      public ItemStream inOrder() {
        return InMemoryItemStream.inOrder(selected.length, this::add);
      }

      private void add(Batch batch, int index) {
        dataOf(selected[index]).add(batch, indexOf(selected[index]));
      }
    };
  }

  private InMemorySplitData dataOf(int position) {
    return splitOf(position) == Split.TRAINING ? training : validation;
  }
}
