package io.trainyard.data.table.cell;

import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.contract.internal.text.GapWords;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Recognises the dashes with which accounts write 0, such as {@code $ -} and {@code -,-- €}. */
public final class Dashes {
  private static final int MAX_LENGTH = 24;
  private static final String MARKS = "-\u2010\u2011\u2013\u2014\u2212";
  private static final Pattern DASH = Pattern.compile("[%1$s]+([.,][%1$s]+)?".formatted(MARKS));

  private Dashes() {}

  /** Returns whether the text is a dash with a currency before or behind it. */
  public static boolean hasCurrency(CharSequence text) {
    if (text.length() > MAX_LENGTH || !StringUtils.containsAny(text, MARKS)) {
      return false;
    }
    String plain = PlainCharacters.of(text).toString();
    Matcher dash = DASH.matcher(plain);
    if (!dash.find()) {
      return false;
    }
    String before = plain.substring(0, dash.start()).strip();
    String behind = plain.substring(dash.end()).strip();
    return before.isEmpty() != behind.isEmpty() && DecoratedNumber.isCurrency(before + behind);
  }

  /** Returns whether the text is a dash alone, which is a gap in most columns. */
  public static boolean isBare(CharSequence text) {
    return GapWords.isPossible(text) && StringUtils.containsOnly(text, MARKS);
  }

  /** Returns whether numbers with this unit, which may be empty, can be money. */
  public static boolean suit(String unit) {
    return DecoratedNumber.isCurrency(unit);
  }

  /** A model that was trained with dashes among amounts as gaps still needs them as gaps. */
  public static ZeroCells zerosOf(NumberInput input) {
    if (input.zeros() != null) {
      return input.zeros();
    }
    String unit = input.example().isEmpty() ? "" : NumberCells.unit(input.example());
    boolean zero =
        input.syntax().isNumber() && suit(unit) && (unit.isEmpty() || !input.learnsFromGaps());
    return zero ? ZeroCells.CURRENCY_DASHES : ZeroCells.NONE;
  }

  /** Returns a parser that also reads these cells as 0. */
  public static CellParser asZero(ZeroCells zeros, CellParser numbers) {
    return text -> {
      double value = numbers.parse(text);
      return Double.isNaN(value) && isZero(zeros, text) ? 0 : value;
    };
  }

  private static boolean isZero(ZeroCells zeros, CharSequence text) {
    return switch (zeros) {
      case NONE -> false;
      case CURRENCY_DASHES -> hasCurrency(text);
      case DASHES -> hasCurrency(text) || isBare(text);
      case GAPS ->
          hasCurrency(text)
              || text.isEmpty()
              || GapWords.isCertain(text)
              || GapWords.isPossible(text);
    };
  }
}
