package io.trainyard.engine.novelty;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.TablePreparation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The categories that so few rows have that their names could point to a person. An ONNX file has
 * placeholders for them, so it reads them as unknown words, and all other cells as before.
 */
public final class RareCategories {
  private static final int MIN_ROWS = 3;

  private static final Pattern PLACEHOLDERS = Pattern.compile("\\(rare \\d+\\)");

  private RareCategories() {}

  public static boolean anyIn(List<InputColumn> inputs) {
    return inputs.stream().anyMatch(CategoryInput.class::isInstance);
  }

  /** Takes the number of rows in which each feature is set, and returns the rare features. */
  static List<Integer> among(List<InputColumn> inputs, long[] counts) {
    List<Integer> rare = new ArrayList<>();
    int offset = 0;
    for (InputColumn input : inputs) {
      List<String> values = input instanceof CategoryInput category ? category.values() : List.of();
      for (int at = 0; at < values.size(); at++) {
        if (counts[offset + at] < MIN_ROWS && !values.get(at).isEmpty()) {
          rare.add(offset + at);
        }
      }
      offset += input.size();
    }
    return rare;
  }

  public static boolean isPlaceholder(String value) {
    return PLACEHOLDERS.matcher(value).matches();
  }

  /** Returns the table with placeholders for the categories at these positions of an item. */
  public static TablePreparation hiddenIn(TablePreparation table, Set<Integer> rare) {
    List<InputColumn> inputs = new ArrayList<>();
    int offset = 0;
    for (InputColumn input : table.inputs()) {
      inputs.add(
          input instanceof CategoryInput category ? hiddenIn(category, offset, rare) : input);
      offset += input.size();
    }
    return table.withInputs(inputs);
  }

  private static CategoryInput hiddenIn(CategoryInput column, int offset, Set<Integer> rare) {
    List<String> values =
        IntStream.range(0, column.values().size())
            .mapToObj(at ->
                rare.contains(offset + at) ? "(rare " + (at + 1) + ")" : column.values().get(at))
            .toList();
    String fill = values.get(column.values().indexOf(column.fill()));
    return new CategoryInput(
        column.name(), values, fill, column.gaps(), fill, column.parts(), column.rareValues());
  }
}
