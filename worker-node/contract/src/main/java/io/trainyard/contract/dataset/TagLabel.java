package io.trainyard.contract.dataset;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A label that is any number of tags, also none. The labels of the dataset are the names of the
 * tags, its number of classes is their number, and the items of a class are those with that tag, so
 * they need not add up to all items. A label has one value for each tag: 1 if the item has it, else
 * 0. For splits, all items count as class 0.
 *
 * @param column the name of the column that has the tags
 * @param separator what stands between the tags of a cell in the data; empty if each cell is a list
 *     with 0 or 1 for each tag
 */
public record TagLabel(String column, String separator) {

  /** What stands between tags wherever Trainyard writes them. No tag contains it. */
  public static final String JOINER = "|";

  public TagLabel {
    Objects.requireNonNull(column);
    Objects.requireNonNull(separator);
  }

  /** The label of data with this preparation; null unless it is tags. */
  public static @Nullable TagLabel of(@Nullable Preparation preparation) {
    return preparation == null ? null : preparation.tagLabel();
  }

  /** Returns a text such as "red|big"; empty without tags. */
  public static String textOf(List<String> names, double[] values) {
    return IntStream.range(0, values.length)
        .filter(tag -> values[tag] > 0)
        .mapToObj(names::get)
        .collect(Collectors.joining(JOINER));
  }
}
