package io.trainyard.data.item;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The items of several splits together, at the positions of a {@link FoldAssignment}.
 *
 * @param splits the first two or three, in the order of {@link Split}
 */
public record PooledItems(List<InMemorySplitData> splits) {
  private static final List<Split> ORDER = List.of(Split.values());

  public int items() {
    return Math.toIntExact(splits.stream().mapToLong(SplitData::items).sum());
  }

  public Split splitOf(int position) {
    long training = splits.get(0).items();
    if (position < training) {
      return Split.TRAINING;
    }
    return position < training + splits.get(1).items() ? Split.VALIDATION : Split.TEST;
  }

  public int indexOf(int position) {
    return (int)
        switch (splitOf(position)) {
          case TRAINING -> position;
          case VALIDATION -> position - splits.get(0).items();
          case TEST -> position - splits.get(0).items() - splits.get(1).items();
        };
  }

  public double[] labelOf(int position) {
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
      public BatchLoader shuffled(long seed, int epoch) {
        return InMemoryBatchLoader.shuffled(selected.length, this::add, seed, epoch);
      }

      @Override
      public BatchLoader inOrder() {
        return InMemoryBatchLoader.inOrder(selected.length, this::add);
      }

      private void add(Batch batch, int index) {
        dataOf(selected[index]).add(batch, indexOf(selected[index]));
      }
    };
  }

  private InMemorySplitData dataOf(int position) {
    return splits.get(ORDER.indexOf(splitOf(position)));
  }
}
