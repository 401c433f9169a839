package io.trainyard.data.table.cell;

import io.trainyard.contract.internal.text.GapWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the cells of a column of words as the numbers of its values. */
public final class CategoryCells implements CellParser {
  /** Stands for a word that has no number of its own. */
  public static final double OTHER = -1;

  private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d+$)");

  private final WordIndex values;
  private final Map<String, Integer> withoutZeros = new HashMap<>();

  public CategoryCells(List<String> values) {
    this.values = WordIndex.of(values);
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).startsWith("0")) {
        withoutZeros.putIfAbsent(withoutLeadingZeros(values.get(i)), i);
      }
    }
  }

  /** Spreadsheets and JSON turn the postal code 01067 into 1067. */
  public static String withoutLeadingZeros(String value) {
    return value.startsWith("0") ? LEADING_ZEROS.matcher(value).replaceFirst("") : value;
  }

  /** Returns the value's position in the list, {@link #OTHER}, or NaN if the value is missing. */
  @Override
  public double parse(CharSequence text) {
    int known = values.find(text);
    if (known < 0 && !text.isEmpty() && Character.isDigit(text.charAt(0))) {
      String digits = withoutLeadingZeros(WordIndex.name(text.toString()));
      known = withoutZeros.getOrDefault(digits, values.find(digits));
    }
    boolean gap = text.isEmpty() || GapWords.isCertain(text) || GapWords.isPossible(text);
    return known >= 0 ? known : gap ? Double.NaN : OTHER;
  }
}
