package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.FieldValue;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.text.LocalFormats;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a column sorts a row by: the number, the score from worst to best, the text. */
record SortValue(double number, @Nullable Score score, String text)
    implements Comparable<SortValue> {
  /** For a cell with a dash. It comes last in both directions. */
  static final SortValue MISSING = ofText(LocalFormats.NONE);

  static SortValue of(@Nullable FieldValue value) {
    return value == null
        ? MISSING
        : new SortValue(value.number(), null, value.text().toLowerCase(Locale.ROOT));
  }

  boolean isMissing() {
    return text.equals(MISSING.text);
  }

  static SortValue ofNumber(double number) {
    return new SortValue(number, null, "");
  }

  static SortValue ofScore(@Nullable Score score) {
    return score == null ? MISSING : new SortValue(0, score, "");
  }

  static SortValue ofText(String text) {
    return new SortValue(0, null, text.toLowerCase(Locale.ROOT));
  }

  @Override
  public int compareTo(SortValue other) {
    int byNumber = Double.compare(number, other.number);
    int order = byNumber != 0 ? byNumber : Score.BEST_FIRST.compare(other.score, score);
    return order != 0 ? order : text.compareTo(other.text);
  }
}
