package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column of an uploaded table and what becomes of it.
 *
 * @param reason why the column is left out or used in an unexpected way, as a sentence; null if
 *     there is nothing to explain
 * @param gaps number of cells without a value
 * @param distinct number of different values; counting stops at {@value #MAX_COUNTED}
 * @param values the most frequent values, at most {@value #MAX_VALUES}; empty for numbers and dates
 * @param lowest the lowest number or date, as text; null for words
 * @param highest the highest number or date, as text; null for words
 * @param example a value from one of the first rows
 * @param text true if the column is used as text, otherwise null. Its use is then CATEGORY
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ColumnPreview(
    String name,
    ColumnUse use,
    @Nullable String reason,
    long gaps,
    int distinct,
    List<String> values,
    @Nullable String lowest,
    @Nullable String highest,
    String example,
    @Nullable Boolean text) {
  public static final int MAX_COUNTED = 1000;
  public static final int MAX_VALUES = 10;

  public ColumnPreview {
    values = List.copyOf(values);
  }

  /** Returns whether the column is an input of the model. */
  public boolean learned() {
    return use != ColumnUse.LEFT_OUT && use != ColumnUse.CLASS;
  }

  /** Returns whether the column is used as text. */
  public boolean hasTexts() {
    return Boolean.TRUE.equals(text);
  }
}
