package io.trainyard.data.table;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Turns the values of a row into the numbers that the network receives. Imports and predictions
 * share it, so that the same row gives the same numbers. Thread-safe.
 */
public final class RowPreparer {
  /** The limit is in standard deviations. Larger values could overflow the sums of a network. */
  public static final double FARTHEST = 1e12;

  private final List<InputColumn> inputs;
  private final List<TextColumn> texts;
  private final double[] fills;
  private final Map<Integer, PartValues> parts = new HashMap<>();
  private final int size;

  public RowPreparer(TablePreparation preparation) {
    this.inputs = preparation.inputs();
    this.texts = preparation.texts();
    this.fills = inputs.stream().mapToDouble(RowPreparer::fill).toArray();
    this.size = preparation.itemSize();
    for (int i = 0; i < inputs.size(); i++) {
      if (inputs.get(i) instanceof CategoryInput category && !category.parts().isEmpty()) {
        parts.put(i, new PartValues(category));
      }
    }
  }

  private static double fill(InputColumn input) {
    return input instanceof NumberInput number
        ? number.fill()
        : ((CategoryInput) input).values().indexOf(((CategoryInput) input).fill());
  }

  /** Returns the unknown part of a cell that is none of the values of its category. */
  public Optional<String> unknown(int input, String cell) {
    PartValues known = parts.get(input);
    return known == null ? Optional.of(cell) : known.unknown(cell);
  }

  /**
   * Encodes a row.
   *
   * @param values for each input a number, the position of a category's value or a negative number
   *     for another value; NaN for a gap
   * @param cells the cell of an input that has parts
   * @param cutTexts the texts as their slots hold them
   */
  public float[] encode(double[] values, IntFunction<String> cells, List<String> cutTexts) {
    float[] item = new float[size];
    int at = 0;
    for (int i = 0; i < values.length; i++) {
      InputColumn input = inputs.get(i);
      double value = Double.isNaN(values[i]) ? fills[i] : values[i];
      if (input instanceof NumberInput number) {
        // The mean is subtracted before the number loses precision.
        double standardised = (value - number.mean()) / number.deviation();
        item[at] = (float) Math.max(-FARTHEST, Math.min(FARTHEST, standardised));
        for (int k = 0; k < number.derived().size(); k++) {
          DerivedInput derived = number.derived().get(k);
          item[at + 1 + k] =
              derived.standardised(DerivedValues.of(derived, value, Double.isNaN(values[i])));
        }
      } else if (value >= 0) {
        item[at + (int) value] = 1;
      }
      if (input instanceof CategoryInput category && !category.parts().isEmpty()) {
        boolean gap = Double.isNaN(values[i]);
        Objects.requireNonNull(parts.get(i))
            .write(gap ? category.fill() : cells.apply(i), item, at);
      }
      at += input.size();
    }
    for (int i = 0; i < texts.size(); i++) {
      item[at + i] =
          texts.get(i).lengthNumber(cutTexts.get(i).getBytes(StandardCharsets.UTF_8).length);
    }
    return item;
  }
}
