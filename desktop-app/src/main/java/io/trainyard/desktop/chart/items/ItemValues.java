package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The value of each item on an axis that fits all of them. Immutable.
 *
 * @param values in the order of the items
 */
public record ItemValues(ItemAxis axis, List<Double> values) {
  public ItemValues {
    values = List.copyOf(values);
  }

  /**
   * Creates an axis of numbers if all values are numbers, otherwise one of words.
   *
   * @param all the value of each item; null if it has none
   * @param format formats a value or a missing one
   */
  public static ItemValues of(
      String title,
      List<? extends @Nullable Object> all,
      Function<@Nullable Object, String> format) {
    if (all.stream().allMatch(Number.class::isInstance)) {
      List<Double> numbers = all.stream().map(value -> ((Number) value).doubleValue()).toList();
      return new ItemValues(ItemAxis.ofNumbers(title, numbers, format::apply), numbers);
    }
    List<String> words = all.stream().map(format).toList();
    List<String> distinct =
        words.stream()
            .distinct()
            .sorted(Comparator.comparingInt(String::length).thenComparing(word -> word))
            .toList();
    return new ItemValues(
        ItemAxis.ofWords(title, distinct.stream().map(HyperparameterTexts::brief).toList()),
        words.stream().map(word -> (double) distinct.indexOf(word)).toList());
  }
}
