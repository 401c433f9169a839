package io.trainyard.data.table.file;

import java.util.Locale;
import java.util.Set;

/** Recognises the totals and means that people write below a table. */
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

  private TotalsRowDetection() {}

  public static boolean isTotal(CharSequence cell) {
    if (cell.isEmpty() || cell.length() > MAX_LENGTH || !Character.isLetter(cell.charAt(0))) {
      return false;
    }
    String word = cell.toString().toLowerCase(Locale.ROOT);
    return WORDS.contains(word.endsWith(":") ? word.substring(0, word.length() - 1).strip() : word);
  }
}
