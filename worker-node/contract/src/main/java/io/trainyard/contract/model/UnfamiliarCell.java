package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.text.ItemSentences;
import org.jspecify.annotations.Nullable;

/**
 * A cell that makes a row unlike the training data.
 *
 * @param value the cell, written for people; null for a word that the training data did not have
 * @param lowest of the column in the training data; null for a column of words
 * @param highest the same at the other end
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UnfamiliarCell(
    String column, @Nullable String value, @Nullable String lowest, @Nullable String highest) {

  /** A word that the training data did not have in this column. */
  public static UnfamiliarCell ofWord(String column) {
    return new UnfamiliarCell(column, null, null, null);
  }

  /** Returns a text such as "length 5000; trained on 0.7 to 6.4". */
  public String reason() {
    return ItemSentences.PLAIN.unfamiliarCell(column, value, lowest, highest);
  }
}
