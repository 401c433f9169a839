package io.trainyard.desktop.page.runs;

import java.util.Locale;

/** What a column sorts a row by: first the number, then the text. */
record SortValue(double number, String text) implements Comparable<SortValue> {
  static SortValue ofNumber(double number) {
    return new SortValue(number, "");
  }

  /** Ignores case. */
  static SortValue ofText(String text) {
    return new SortValue(0, text.toLowerCase(Locale.ROOT));
  }

  @Override
  public int compareTo(SortValue other) {
    int byNumber = Double.compare(number, other.number);
    return byNumber != 0 ? byNumber : text.compareTo(other.text);
  }
}
