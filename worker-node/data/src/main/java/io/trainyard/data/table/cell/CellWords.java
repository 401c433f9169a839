package io.trainyard.data.table.cell;

import io.trainyard.contract.internal.text.GapWords;
import java.util.Collection;
import java.util.List;

/** The words that have a meaning in cells, for programs that read tables without Trainyard. */
public final class CellWords {
  private CellWords() {}

  /** Words for a missing value, in lower case. */
  public static List<String> gaps() {
    return sorted(List.of(GapWords.CERTAIN, GapWords.POSSIBLE));
  }

  /** Words for yes, in lower case. */
  public static List<String> yes() {
    return sorted(List.of(YesNoCells.YES));
  }

  /** Words for no, in lower case. */
  public static List<String> no() {
    return sorted(List.of(YesNoCells.NO));
  }

  public static List<String> units() {
    return sorted(List.of(DecoratedNumber.CURRENCIES, DecoratedNumber.UNITS));
  }

  /** The spellings of each unit that has several, with blanks between them. */
  public static List<String> sameUnits() {
    return Unit.SPELLINGS.stream().map(same -> String.join(" ", sorted(List.of(same)))).toList();
  }

  public static List<String> currencies() {
    return sorted(List.of(DecoratedNumber.CURRENCIES));
  }

  /** The names of each month in lower case, with blanks between them. */
  public static List<String> months() {
    return MonthNames.NAMES;
  }

  private static List<String> sorted(List<Collection<String>> words) {
    return words.stream()
        .flatMap(Collection::stream)
        .filter(word -> !word.isEmpty())
        .sorted()
        .toList();
  }
}
