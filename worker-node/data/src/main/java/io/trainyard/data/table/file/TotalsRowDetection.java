package io.trainyard.data.table.file;

import io.trainyard.data.table.cell.CellKind;
import java.util.Locale;
import java.util.Set;

/** Recognises the totals and means that people write below a table. Not thread-safe. */
public final class TotalsRowDetection {
  private static final int MAX_LENGTH = 12;
  private static final Set<String> WORDS =
      Set.of(
          "total",
          "totals",
          "grand total",
          "sum",
          "average",
          "mean",
          "summe",
          "gesamt",
          "gesamtsumme",
          "insgesamt",
          "durchschnitt",
          "mittelwert",
          "somme",
          "moyenne",
          "suma",
          "promedio",
          "soma",
          "totale",
          "somma",
          "totaal",
          "razem",
          "итого",
          "всего",
          "合计",
          "总计",
          "合計",
          "総計",
          "平均",
          "합계",
          "평균");

  private boolean refuted;

  /** Returns whether the row has such a word, followed by nothing but numbers. */
  boolean mayHave(Row row) {
    if (refuted) {
      return false;
    }
    int first = row.firstFilled();
    if (!isTotal(row.cell(first))) {
      return false;
    }
    for (int column = first + 1; column < row.size(); column++) {
      if (CellKind.of(row.cell(column)) == CellKind.WORDS) {
        refute();
        return false;
      }
    }
    return true;
  }

  /** Says that such words are ordinary values of this table, as a total eclipse is. */
  void refute() {
    refuted = true;
  }

  public static boolean isTotal(CharSequence cell) {
    if (cell.isEmpty() || cell.length() > MAX_LENGTH || !Character.isLetter(cell.charAt(0))) {
      return false;
    }
    String word = cell.toString().toLowerCase(Locale.ROOT);
    return WORDS.contains(word.endsWith(":") ? word.substring(0, word.length() - 1).strip() : word);
  }
}
