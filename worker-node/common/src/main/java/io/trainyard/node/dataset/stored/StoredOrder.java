package io.trainyard.node.dataset.stored;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.Split;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The order in which the items of a new dataset are stored, with the classes interleaved. */
public record StoredOrder(NewDatasetItems input) {
  /** Returns where a split's items come from: a set that the user gave, or the training items. */
  public IndexedItems source(Split split) {
    return given(split).orElse(input.training());
  }

  /** Returns the indices that the items of a split have in their {@link #source}. */
  public LongStream indices(Split split) {
    return given(split)
        .map(
            items ->
                LongStream.range(0, items.items())
                    .map(new InterleavedOrder(items.items())::indexAt))
        .orElseGet(() -> input.arrangement().splits().indices(split));
  }

  /** Returns the numbers that the groups and origins have for the items of these splits. */
  IntStream numbers(Split... splits) {
    // With flatMap, an iterator would hold a whole split in memory.
    return Stream.of(splits).map(this::numbersOf).reduce(IntStream.empty(), IntStream::concat);
  }

  public long items() {
    return input.training().items() + givenItems(Split.VALIDATION) + givenItems(Split.TEST);
  }

  private IntStream numbersOf(Split split) {
    long before =
        given(split).isEmpty()
            ? 0
            : input.training().items() + (split == Split.TEST ? givenItems(Split.VALIDATION) : 0);
    return indices(split).mapToInt(index -> Math.toIntExact(before + index));
  }

  private long givenItems(Split split) {
    return given(split).map(IndexedItems::items).orElse(0L);
  }

  private Optional<IndexedItems> given(Split split) {
    return switch (split) {
      case TRAINING -> Optional.empty();
      case VALIDATION -> input.validation();
      case TEST -> input.test();
    };
  }
}
