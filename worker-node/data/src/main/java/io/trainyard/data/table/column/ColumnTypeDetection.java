package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.DateCells;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a column has numbers, dates or words, and how they are written.
 *
 * @param decimalComma whether numbers have a decimal comma where the column leaves it open
 * @param dayFirst whether dates start with the day where the column leaves it open; null if nobody
 *     said so
 */
record ColumnTypeDetection(boolean decimalComma, @Nullable Boolean dayFirst) {
  private static final double FIRST_COMPACT_DATE = 1900_01_01;
  private static final double LAST_COMPACT_DATE = 2100_12_31;

  /** The days that spreadsheets count from 1927 to 2064. */
  private static final double FIRST_DAY_COUNT = 10_000;

  private static final double LAST_DAY_COUNT = 60_000;

  /** Matches the last word of a name that says that a column has dates, as in created_at. */
  static final Pattern DATE_NAME =
      Pattern.compile("dates?|.*datum|datetime|timestamp|dob|on|at|fecha|дата|.*(日期|日付|年月日|날짜)");

  /**
   * @param asked the use that a person chose; null for the one that the cells suggest
   */
  TableColumn understand(int index, String name, ColumnProfile profile, @Nullable ColumnUse asked) {
    ColumnUse wanted = asked == ColumnUse.CLASS || asked == ColumnUse.LEFT_OUT ? null : asked;
    ColumnUse use = wanted == null ? suggestedUse(name, profile) : wanted;
    NumericColumnFormat syntax = syntax(use, profile);
    if (wanted != null && syntax != null && !fits(syntax, profile)) {
      throw DatasetErrors.invalidOption(
          "columnUses", "Column " + name + " has no values for the use " + asked + ".");
    }
    TableColumn column = new TableColumn(index, name, use, syntax, null, List.of(), profile, false);
    return asked == null && use == ColumnUse.NUMBER
        ? new TableColumn(
            index, name, use, syntax, null, column.range().gapAndWildNumbers(), profile, false)
        : column;
  }

  private static ColumnUse suggestedUse(String name, ColumnProfile profile) {
    if (profile.areMost(profile.numbers().count()) && !profile.hasMixedUnits()) {
      boolean dateName = DATE_NAME.matcher(UninformativeColumns.lastWord(name)).matches();
      return hasCompactDates(profile) || (dateName && hasDayCounts(profile))
          ? ColumnUse.DATE
          : ColumnUse.NUMBER;
    }
    if (profile.areMost(profile.dates().count()) || profile.areMost(profile.times().count())) {
      return ColumnUse.DATE;
    }
    return profile.isYesNo() ? ColumnUse.YES_NO : ColumnUse.CATEGORY;
  }

  private static boolean hasCompactDates(ColumnProfile profile) {
    NumberProfile range = profile.numbers().range(false);
    return range.isWhole()
        && range.lowest() >= FIRST_COMPACT_DATE
        && range.highest() <= LAST_COMPACT_DATE
        && profile.someTexts().stream().allMatch(ColumnTypeDetection::isCompactDate);
  }

  /** Whether all numbers can be dates of a spreadsheet that lost their format, such as 46105. */
  private static boolean hasDayCounts(ColumnProfile profile) {
    NumberProfile range = profile.numbers().range(false);
    return range.lowest() >= FIRST_DAY_COUNT && range.highest() <= LAST_DAY_COUNT;
  }

  private static boolean isCompactDate(String text) {
    return text.length() == 8 && !Double.isNaN(DateCells.parseDate(text, false));
  }

  private @Nullable NumericColumnFormat syntax(ColumnUse use, ColumnProfile profile) {
    return switch (use) {
      case NUMBER -> numberSyntax(profile);
      case YES_NO -> NumericColumnFormat.YES_NO;
      case DATE -> dateSyntax(profile);
      case CATEGORY, CLASS, LEFT_OUT -> null;
    };
  }

  private NumericColumnFormat numberSyntax(ColumnProfile profile) {
    long evidence = profile.numbers().evidence();
    boolean comma = evidence == 0 ? decimalComma : evidence < 0;
    return comma ? NumericColumnFormat.DECIMAL_COMMA : NumericColumnFormat.DECIMAL_POINT;
  }

  private NumericColumnFormat dateSyntax(ColumnProfile profile) {
    TwoReadings dates = profile.dates();
    if (profile.times().count() > dates.count()) {
      return NumericColumnFormat.TIME;
    }
    if (dates.count() == 0) {
      return hasCompactDates(profile) || hasDayCounts(profile) || EpochDetection.fits(profile)
          ? NumericColumnFormat.DATE_YEAR_FIRST
          : numberSyntax(profile);
    }
    if (dates.evidence() == 0 && !dates.isAmbiguous()) {
      return NumericColumnFormat.DATE_YEAR_FIRST;
    }
    return isMonthFirst(profile)
        ? NumericColumnFormat.DATE_MONTH_FIRST
        : NumericColumnFormat.DATE_DAY_FIRST;
  }

  /**
   * Where the numbers fit both orders, the one in which the dates rise is right. If they rise in
   * both, days in a row are likelier than the same day of several months.
   */
  private boolean isMonthFirst(ColumnProfile profile) {
    TwoReadings dates = profile.dates();
    if (dates.evidence() != 0) {
      return dates.evidence() < 0;
    }
    if (dayFirst != null) {
      return !dayFirst;
    }
    boolean dayFirstRises = dates.range(false).isAscending();
    boolean monthFirstRises = dates.range(true).isAscending();
    boolean slashes = profile.texts().word(0).indexOf('/') >= 0;
    if (dayFirstRises != monthFirstRises) {
      return monthFirstRises;
    }
    boolean closerDays = dayFirstRises && dates.range(false).width() < dates.range(true).width();
    return slashes && !decimalComma && !closerDays;
  }

  /** Returns how a column of another table is written that has the same meaning. */
  NumericColumnFormat syntaxLike(NumericColumnFormat trained, ColumnProfile profile) {
    return switch (trained) {
      case DECIMAL_POINT, DECIMAL_COMMA -> numberSyntax(profile);
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST -> {
        TwoReadings dates = profile.dates();
        boolean open = trained == NumericColumnFormat.DATE_YEAR_FIRST && dates.isAmbiguous();
        yield dates.evidence() == 0 && !open
            ? trained
            : isMonthFirst(profile)
                ? NumericColumnFormat.DATE_MONTH_FIRST
                : NumericColumnFormat.DATE_DAY_FIRST;
      }
      case YES_NO, TIME -> trained;
    };
  }

  private static boolean fits(NumericColumnFormat syntax, ColumnProfile profile) {
    return switch (syntax) {
      case DECIMAL_POINT, DECIMAL_COMMA -> profile.numbers().count() > 0;
      case YES_NO -> profile.isYesNo();
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST, TIME -> true;
    };
  }
}
