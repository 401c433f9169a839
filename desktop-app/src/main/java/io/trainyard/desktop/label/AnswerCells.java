package io.trainyard.desktop.label;

import java.util.List;

/**
 * Words the columns of an answer in CSV from {@code prediction} on. They are empty in a row without
 * an answer.
 */
public interface AnswerCells {
  /** The number of these columns. */
  int count();

  String value(List<String> cells);

  /** The heading of {@link #certainty}. */
  String certaintyTitle();

  String certainty(List<String> cells);

  /** The certainty for a place without that heading. */
  default String certaintyLine(List<String> cells) {
    return certaintyTitle() + " " + certainty(cells);
  }
}
