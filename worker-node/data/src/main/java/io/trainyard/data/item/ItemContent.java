package io.trainyard.data.item;

import java.util.List;

/**
 * An item without its label.
 *
 * @param numbers in the item's order; those of a picture are from 0 to 1
 * @param texts one for each text column of a table
 */
@SuppressWarnings("ArrayRecordComponent")
public record ItemContent(float[] numbers, List<String> texts) {
  public static ItemContent of(float[] numbers) {
    return new ItemContent(numbers, List.of());
  }
}
