package io.trainyard.data.table.format;

import java.util.regex.Pattern;

/** The line that database clients write below a result, such as (60 rows affected). */
public final class RowCountLine {
  public static final int MAX_LENGTH = 60;

  private static final Pattern LINE =
      Pattern.compile(
          "\\(?\\d[\\d,.]* (rows?|records?|record\\(s\\)|Zeilen?|lignes?|filas?|righ?[ae]|linhas?|rij|rijen)"
              + "( [\\p{L} ]{1,20})?( \\([\\d.,]+ sec\\))?\\)?\\.?");

  private RowCountLine() {}

  public static boolean matches(CharSequence line) {
    return line.length() <= MAX_LENGTH && LINE.matcher(line).matches();
  }
}
