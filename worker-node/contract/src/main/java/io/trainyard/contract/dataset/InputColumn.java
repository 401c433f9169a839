package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A column of a table that is an input of the network. */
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

  /** Returns whether the network can tell an empty cell from every value. */
  boolean learnsFromGaps();

  /**
   * A column that gives a number, standardised as {@code (value - mean) / deviation}, and then
   * those that are derived from it.
   *
   * @param syntax how its cells are written
   * @param fill the number for an empty cell: the median of the training split
   * @param mean mean of the training split
   * @param deviation standard deviation of the training split; 1 if all values are equal
   * @param zeros null for the usual rule: a dash with a currency is 0, unless the column has
   *     another unit, or has a currency and marks its gaps
   */
  record NumberInput(
      String name,
      NumericColumnFormat syntax,
      double fill,
      double mean,
      double deviation,
      List<String> gaps,
      String example,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<DerivedInput> derived,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ZeroCells zeros)
      implements InputColumn {
    public NumberInput {
      gaps = List.copyOf(gaps);
      derived = List.copyOf(derived);
    }

    public NumberInput withZeros(@Nullable ZeroCells cells) {
      return new NumberInput(name, syntax, fill, mean, deviation, gaps, example, derived, cells);
    }

    @Override
    public int size() {
      return 1 + derived.size();
    }

    @Override
    public boolean learnsFromGaps() {
      return derived.contains(DerivedInput.GAP);
    }

    @Override
    public List<Feature> features() {
      return Stream.concat(
              Stream.of(new Feature(name, mean, deviation)),
              derived.stream().map(input -> input.feature(name)))
          .toList();
    }
  }

  /**
   * A column of words. It gives one number for each of its values: 1 for the value of the cell, 0
   * for the others. A value that is not listed gives only zeros. The numbers of its parts follow.
   *
   * @param values the values that have a number of their own, in the order of these numbers
   * @param fill the value for an empty cell: one such as None, else the most frequent one, or an
   *     empty text if gaps are a value of their own
   * @param parts what it takes from lists or codes; an empty cell has those of the fill
   * @param rareValues whether the training rows had further values, too rare to be listed
   */
  record CategoryInput(
      String name,
      List<String> values,
      String fill,
      List<String> gaps,
      String example,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          List<CellPart> parts,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean rareValues)
      implements InputColumn {
    public CategoryInput {
      gaps = List.copyOf(gaps);
      values = List.copyOf(values);
      parts = List.copyOf(parts);
    }

    @Override
    public int size() {
      return values.size() + parts.size();
    }

    @Override
    public boolean learnsFromGaps() {
      return fill.isEmpty();
    }

    @Override
    public List<Feature> features() {
      return Stream.concat(
              values.stream().map(this::feature), parts.stream().map(part -> part.feature(name)))
          .toList();
    }

    private Feature feature(String value) {
      return value.isEmpty()
          ? DerivedInput.GAP.feature(name)
          : new Feature(name + "=" + value, 0, 1);
    }

    /** The values without the gap. */
    public List<String> words() {
      return values.stream().filter(value -> !value.isEmpty()).toList();
    }
  }
}
