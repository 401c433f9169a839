package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** A column of a table that a network learns from. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = InputColumn.NumberInput.class, name = "number"),
  @JsonSubTypes.Type(value = InputColumn.CategoryInput.class, name = "category"),
})
public sealed interface InputColumn {
  /** The name of the column; without a header its number, counted from 1. */
  String name();

  /** A cell as the column writes it: a real one in a dataset, an invented one in a model. */
  String example();

  /** Texts that count as an empty cell in this column, besides the usual ones; such as -999. */
  List<String> gaps();

  /** How many numbers of an item the column gives. */
  int size();

  /** A feature for each of these numbers. */
  List<Feature> features();

  /**
   * A column that gives one number, standardised as {@code (value - mean) / deviation}.
   *
   * @param syntax how its cells are written
   * @param fill the number for an empty cell: the median of the training split
   * @param mean mean of the training split
   * @param deviation standard deviation of the training split; 1 if all values are equal
   */
  record NumberInput(
      String name,
      NumericColumnFormat syntax,
      double fill,
      double mean,
      double deviation,
      List<String> gaps,
      String example)
      implements InputColumn {
    public NumberInput {
      gaps = List.copyOf(gaps);
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public List<Feature> features() {
      return List.of(new Feature(name, mean, deviation));
    }
  }

  /**
   * A column of words. It gives one number for each of its values: 1 for the value of the cell, 0
   * for the others. A value that is not listed gives only zeros.
   *
   * @param values the values that have a number of their own, in the order of these numbers
   * @param fill the value for an empty cell: the most frequent one
   */
  record CategoryInput(
      String name, List<String> values, String fill, List<String> gaps, String example)
      implements InputColumn {
    public CategoryInput {
      gaps = List.copyOf(gaps);
      values = List.copyOf(values);
    }

    @Override
    public int size() {
      return values.size();
    }

    @Override
    public List<Feature> features() {
      return values.stream().map(value -> new Feature(name + "=" + value, 0, 1)).toList();
    }
  }
}
