package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.contract.score.Sums;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows where dashes were taken for 0 or gaps for unknown, each with the option for the opposite.
 */
public final class ZeroWarnings {
  private static final int MAX_COLUMNS = 10;

  private ZeroWarnings() {}

  /** Takes the label first, so that it is named in any case. */
  public static List<DataWarning> ofDashes(List<TableColumn> columns, UploadOptions options) {
    return withGuess(columns).map(column -> ofDashes(column, options)).toList();
  }

  /** Returns the warnings without naming the option, which a prediction does not have. */
  public static List<String> ofNewRows(List<TableColumn> columns) {
    return withGuess(columns)
        .map(column ->
            ImportNote.CELL_DASH_AS_ZERO.sentence(
                column.name(), Words.printable(column.profile().dashes().example())))
        .toList();
  }

  private static Stream<TableColumn> withGuess(List<TableColumn> columns) {
    return columns.stream()
        .filter(column -> column.use() == ColumnUse.NUMBER || column.isNumberLabel())
        .filter(column -> column.profile().guessedZeros() > 0)
        .limit(MAX_COLUMNS);
  }

  private static DataWarning ofDashes(TableColumn column, UploadOptions options) {
    return DataWarning.of(
        ImportNote.DASHES_AS_ZERO,
        options.gapsField(column.name(), Missing.UNKNOWN),
        column.name(),
        Words.printable(column.profile().dashes().example()),
        column.profile().guessedZeros(),
        column.name());
  }

  /** Returns empty unless the rows with a gap as their label are enough to change a sum. */
  public static Optional<DataWarning> ofGaps(TableColumn label, UploadOptions options) {
    ColumnProfile profile = label.profile();
    long gaps =
        Math.min(
            profile.gaps() + profile.possibleGaps(), profile.cells() - profile.numbers().count());
    // ZeroCells.NONE means that the unit is no currency, or that the user has said what the gaps
    // mean.
    if (!label.isNumberLabel()
        || profile.zeros() == ZeroCells.NONE
        || !Sums.LeftOut.matter(gaps, profile.cells())) {
      return Optional.empty();
    }
    return Optional.of(
        DataWarning.of(
            ImportNote.GAPS_MAY_BE_ZERO,
            options.gapsField(label.name(), Missing.ZERO),
            label.name(),
            label.name()));
  }
}
