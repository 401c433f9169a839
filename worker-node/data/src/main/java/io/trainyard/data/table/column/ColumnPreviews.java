package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TextColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class ColumnPreviews {
  private ColumnPreviews() {}

  public static ColumnPreview of(TableColumn column) {
    NumericColumnFormat syntax = column.syntax();
    boolean measured = syntax != null && syntax != NumericColumnFormat.YES_NO;

    NumberProfile range = measured ? column.range() : null;
    return new ColumnPreview(
        column.name(),
        column.use(),
        column.reason(),
        gaps(column, range),
        Math.min(ColumnPreview.MAX_COUNTED, differentValues(column)),
        range == null && !column.text() ? someValues(column) : List.of(),
        range == null || range.count() == 0 ? null : column.lowest(),
        range == null || range.count() == 0 ? null : column.highest(),
        example(column),
        column.text() ? true : null);
  }

  /** The spellings of a word are one value. */
  private static int differentValues(TableColumn column) {
    boolean words = column.syntax() == null && hasCountedWords(column);
    return words ? column.words().names().size() : column.profile().texts().size();
  }

  private static boolean hasCountedWords(TableColumn column) {
    return column.use() != ColumnUse.LEFT_OUT && !column.profile().hasManyTexts() && !column.text();
  }

  private static String example(TableColumn column) {
    ColumnProfile profile = column.profile();
    if (column.text()) {
      return profile.wording().example();
    }
    return profile.texts().size() == 0 ? "" : Words.printable(profile.texts().word(0));
  }

  private static long gaps(TableColumn column, @Nullable NumberProfile range) {
    ColumnProfile profile = column.profile();
    if (range == null) {
      return hasCountedWords(column) ? profile.cells() - column.words().total() : profile.gaps();
    }
    long gapNumbers = column.gapNumbers().stream().mapToLong(range::countOf).sum();
    return profile.cells() - range.count() + gapNumbers;
  }

  /** The most frequent values or, of a column that is left out, the first ones. */
  private static List<String> someValues(TableColumn column) {
    List<String> values =
        column.use() == ColumnUse.LEFT_OUT ? column.profile().someTexts() : column.words().names();
    return values.stream().limit(ColumnPreview.MAX_VALUES).map(Words::printable).toList();
  }

  /** Describes texts that come from files, which have no gaps, no range and no frequent values. */
  public static ColumnPreview ofTexts(TextColumn texts, int distinct) {
    return new ColumnPreview(
        texts.name(),
        ColumnUse.CATEGORY,
        /* reason= */ null,
        /* gaps= */ 0,
        distinct,
        List.of(),
        null,
        null,
        texts.example(),
        true);
  }
}
