package io.trainyard.data.table.cell;

import java.util.List;

/** Reads the cells of a column of words as the numbers of its values. */
public final class CategoryCells implements CellParser {
  /** Stands for a word that has no number of its own. */
  public static final double OTHER = -1;

  private final WordIndex values;

  public CategoryCells(List<String> values) {
    this.values = WordIndex.of(values);
  }

  /** Returns the value's position in the list, {@link #OTHER}, or NaN if the value is missing. */
  @Override
  public double parse(CharSequence text) {
    int known = values.find(text);
    boolean gap = text.isEmpty() || GapWords.isCertain(text) || GapWords.isPossible(text);
    return known >= 0 ? known : gap ? Double.NaN : OTHER;
  }
}
