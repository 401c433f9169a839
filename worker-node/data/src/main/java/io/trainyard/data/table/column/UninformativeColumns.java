package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.file.TableLayout;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds columns that say nothing about new rows: ids, numbers of rows, names, comments and
 * constants.
 */
final class UninformativeColumns {
  private static final Set<String> NAMES =
      Set.of("id", "ids", "uuid", "guid", "index", "idx", "rownum", "nr", "no", "key", "unnamed");

  /** A column with so few different words is never taken for names. */
  private static final int FEW_VALUES = 10;

  /** Fewer whole numbers without a header may all differ by chance. */
  private static final int MIN_UNNAMED_IDS = 50;

  private UninformativeColumns() {}

  /**
   * Returns why a column should be left out, as a sentence, or null if it should not.
   *
   * @param named whether the table has a header that names the column
   */
  static @Nullable String reason(TableColumn column, boolean header, boolean named) {
    ColumnProfile profile = column.profile();
    if (profile.values() + profile.possibleGaps() == 0) {
      return ImportNote.COLUMN_EMPTY.sentence();
    }
    return switch (column.use()) {
      case NUMBER -> reasonForNumbers(column, header, named);
      case DATE -> isConstant(column) ? ImportNote.COLUMN_CONSTANT.sentence() : null;
      case CATEGORY -> reasonForWords(profile);
      case YES_NO, CLASS, LEFT_OUT -> null;
    };
  }

  private static boolean isConstant(TableColumn column) {
    return hasOneValue(column) && !isMark(column.profile());
  }

  /** Returns whether only its gaps tell the rows of an input apart. */
  static boolean hasOneValue(TableColumn column) {
    return switch (column.use()) {
      case NUMBER, DATE -> column.range().lowest() == column.range().highest();
      case CATEGORY -> !column.profile().hasManyTexts() && column.words().names().size() == 1;
      case YES_NO, CLASS, LEFT_OUT -> false;
    };
  }

  /** Returns whether the column has one value and gaps, like a box that is ticked or not. */
  private static boolean isMark(ColumnProfile profile) {
    return Math.min(profile.gaps(), profile.values()) >= 2 * TableColumn.MIN_GAPS;
  }

  private static @Nullable String reasonForNumbers(
      TableColumn column, boolean header, boolean named) {
    if (isConstant(column)) {
      return ImportNote.COLUMN_CONSTANT.sentence();
    }
    NumberProfile range = column.range();
    boolean idName = header && (!named || isIdName(column.name()));
    if (range.countsRows(idName)) {
      return ImportNote.COLUMN_COUNTS_ROWS.sentence();
    }
    boolean unnamedId = !header && column.index() == 0 && range.count() >= MIN_UNNAMED_IDS;
    return (idName || unnamedId) && range.isWhole() ? reasonForIds(column.profile()) : null;
  }

  private static @Nullable String reasonForIds(ColumnProfile profile) {
    if (!profile.hasManyTexts()) {
      boolean allDiffer = Shares.isNearlyAll(profile.texts().size(), profile.values());
      return allDiffer ? ImportNote.COLUMN_LIKE_ID.sentence() : null;
    }
    return Shares.isNearlyAll(profile.survey().different(), profile.values())
        ? ImportNote.COLUMN_LIKE_ID.sentence()
        : ImportNote.COLUMN_MANY_IDS.sentence(profile.texts().size());
  }

  /** {@link VariedColumns} may still take the column, once the label is chosen. */
  private static @Nullable String reasonForMany(ColumnProfile profile) {
    WordSurvey survey = profile.survey();
    if (survey.repeats() && profile.areMost(profile.numbers().count())) {
      return null;
    }
    if (profile.texts().size() < profile.texts().limit()) {
      return ImportNote.COLUMN_LONG_CELLS.sentence(ColumnProfile.MAX_TEXT_LENGTH);
    }
    return survey.complete()
        ? ImportNote.COLUMN_DIFFERENT_TEXTS.sentence(survey.different(), profile.values())
        : ImportNote.COLUMN_COUNTLESS_TEXTS.sentence(survey.different());
  }

  private static @Nullable String reasonForWords(ColumnProfile profile) {
    if (profile.hasManyTexts()) {
      return reasonForMany(profile);
    }
    int texts = profile.texts().size();
    if (texts > FEW_VALUES && Shares.isMost(texts, profile.values())) {
      return ImportNote.COLUMN_DIFFERENT_TEXTS.sentence(texts, profile.values());
    }
    ColumnWords words = profile.words();
    int different = words.names().size();
    if (different == 1 && !isMark(profile)) {
      return ImportNote.COLUMN_CONSTANT.sentence();
    }
    long rows = words.total();
    boolean few = different <= FEW_VALUES && rows >= 2L * different;
    return few || Shares.isHalfOrMore(words.totalOfFrequent(WordSurvey.FREQUENT), rows)
        ? null
        : ImportNote.COLUMN_DIFFERENT_TEXTS.sentence(different, rows);
  }

  /** Returns whether a word such as id ends the name, as in PassengerId or customer_id. */
  static boolean isIdName(String name) {
    List<String> words = words(name);
    return words.isEmpty()
        ? name.strip().matches("[#№]")
        : (NAMES.contains(words.getLast()) || words.get(0).equals("id"));
  }

  /** The words of a column's name in lower case, such as passenger and id. */
  static List<String> words(String name) {
    return Arrays.stream(name.split("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu})"))
        .filter(word -> !word.isEmpty())
        .map(word -> word.toLowerCase(Locale.ROOT))
        .toList();
  }

  static String lastWord(String name) {
    return words(name).stream().reduce("", (earlier, later) -> later);
  }

  static boolean isInformative(TableColumn column, TableLayout layout) {
    return reason(column, layout.header(), !layout.unnamed().get(column.index())) == null;
  }
}
