package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnProfile;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.DataRows.RaggedRows;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.SkippedRows;
import io.trainyard.data.table.file.TableLayout;
import io.trainyard.data.table.file.TableText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * A table file after each of its cells was seen once.
 *
 * @param skipped which rows are no data
 * @param notes number of lines with text that do not belong to the table
 * @param gaps see {@link UploadOptions#gaps}
 */
public record ProfiledTable(
    TableText text,
    TableLayout layout,
    List<ColumnProfile> profiles,
    SkippedRows skipped,
    int notes,
    Map<String, Missing> gaps)
    implements Closeable {

  /**
   * Opens a file and reads it once.
   *
   * @param folder for the text of compressed files and spreadsheets
   * @param delimiter the character between the cells; null to detect it
   * @param header whether the first row has the names of the columns; null to detect it
   * @param names of columns that the table is expected to have, which help to find the delimiter
   */
  public static ProfiledTable open(
      DatasetFile file,
      Path folder,
      @Nullable String delimiter,
      @Nullable Boolean header,
      List<String> names)
      throws IOException {
    TableText text = TableText.open(file, folder);
    return CloseOnFailure.get(text, () -> of(text, delimiter, header, names));
  }

  public static ProfiledTable of(
      TableText text, @Nullable String delimiter, @Nullable Boolean header, List<String> names)
      throws IOException {
    return of(text, delimiter, header, names, Map.of());
  }

  private static ProfiledTable of(
      TableText text,
      @Nullable String delimiter,
      @Nullable Boolean header,
      List<String> names,
      Map<String, Missing> gaps)
      throws IOException {
    TableLayout layout = LayoutDetection.detect(text, delimiter, header, names);
    LongAdder ragged = new LongAdder();
    ProfiledTable table =
        profile(
            text,
            layout,
            (line, cells) -> ragged.increment(),
            SkippedRows.TOTALS_AND_SINGLE_VALUES,
            gaps);
    table.refuseLetter(ragged.sum());
    return table;
  }

  /** Opens a format that has nothing but rows, of which none is a note or a total. */
  public static ProfiledTable ofAllRows(TableText text, TableLayout layout) throws IOException {
    return profile(text, layout, (line, cells) -> {}, SkippedRows.SHORT_NOTES, Map.of());
  }

  public static ProfiledTable of(TableText text, UploadOptions options) throws IOException {
    return of(text, options.delimiter(), options.header(), namesIn(options), options.gaps());
  }

  /** Throws INVALID_DATASET if the option gaps names a column that is missing or has no numbers. */
  public void checkGaps() {
    for (String name : gaps.keySet()) {
      ColumnProfile column = profiles.get(ColumnDetection.find(layout, "gaps", name));
      if (gaps.get(name) == Missing.ZERO && column.zeros() != ZeroCells.GAPS) {
        throw DatasetErrors.invalidOption(
            "gaps",
            "Column %s has no numbers, so its gaps cannot be 0.".formatted(Words.printable(name)));
      }
    }
  }

  public static List<String> namesIn(UploadOptions options) {
    SeriesOptions series = options.series();

    return Stream.of(
            Stream.of(
                options.label(), options.groupColumn(), series.idColumn(), series.timeColumn()),
            options.textColumns().stream(),
            options.columnUses().keySet().stream())
        .<String>flatMap(names -> names.filter(Objects::nonNull))
        .toList();
  }

  /** With tags in so many columns, a text beside their empty cells is a row and not a footnote. */
  ProfiledTable withUnlabelledRows(int ofTags) throws IOException {
    return layout.width() - ofTags <= 1 && skippedBelowHeader() > 0
        ? profile(text, layout, (line, cells) -> {}, SkippedRows.SHORT_NOTES, gaps)
        : this;
  }

  /**
   * Refuses running text, such as a letter, whose sentences were split at their commas.
   *
   * @param ragged number of rows with another number of cells
   */
  private void refuseLetter(long ragged) {
    if (layout.numeric().isEmpty() && notes + ragged >= profiles.get(0).cells()) {
      throw DatasetErrors.invalidFile(
              text.name()
                  + " looks like a letter or another text, not a table. Save the table as CSV or as"
                  + " an .xlsx workbook.")
          .withReason(ReasonCode.NO_TABLE, text.name(), "a letter or another text");
    }
  }

  /**
   * Returns the number, from 1, of an empty column without a name that has several columns on both
   * sides, as between two tables; 0 if there is none.
   */
  int emptyColumnBetweenOthers() {
    int[] used = IntStream.range(0, profiles.size()).filter(column -> !isBlank(column)).toArray();
    for (int i = 2; layout.header() && i < used.length - 1; i++) {
      if (used[i] > used[i - 1] + 1) {
        return used[i];
      }
    }
    return 0;
  }

  private boolean isBlank(int column) {
    ColumnProfile profile = profiles.get(column);
    return layout.unnamed().get(column) && profile.gaps() == profile.cells();
  }

  /**
   * Opens a file whose rows all need a prediction.
   *
   * @param skipped which rows are no data
   */
  public static ProfiledTable openForPrediction(
      DatasetFile file, Path folder, IOFunction<TableText, TableLayout> source, SkippedRows skipped)
      throws IOException {
    TableText text = TableText.open(file, folder);
    TableLayout layout = CloseOnFailure.get(text, () -> source.apply(text));
    return CloseOnFailure.get(
        text, () -> profile(text, layout, refusing(file.name(), layout), skipped, Map.of()));
  }

  /** Refuses a file with a row of another width, which could get no prediction. */
  public static RaggedRows refusing(String file, TableLayout layout) {
    return (line, cells) -> {
      throw DatasetErrors.invalidFile(
          "%s line %d has %d cells instead of %d.".formatted(file, line, cells, layout.width()));
    };
  }

  private static ProfiledTable profile(
      TableText text,
      TableLayout layout,
      RaggedRows ragged,
      SkippedRows skipped,
      Map<String, Missing> gaps)
      throws IOException {
    List<ColumnProfile> profiles = ColumnDetection.profiles(layout.width());
    boolean empty = true;
    try (DataRows rows = DataRows.open(text, layout, ragged, skipped)) {
      Row row = new Row();
      while (rows.read(row)) {
        empty = false;
        for (int column = 0; column < profiles.size(); column++) {
          profiles.get(column).add(row.cell(column));
        }
      }
      if (empty) {
        throw DatasetErrors.invalidFile(
                text.name() + (layout.header() ? " has a header but no rows." : " has no rows."))
            .withReason(ReasonCode.NO_ROWS, text.name());
      }
      Map<Integer, Missing> asked = new HashMap<>();
      gaps.forEach((name, meaning) -> asked.put(layout.position(name), meaning));
      IntStream.range(0, profiles.size()).forEach(at -> profiles.get(at).finish(asked.get(at)));
      return new ProfiledTable(
          text, layout, profiles, skipped, layout.notes() + rows.notes(), gaps);
    }
  }

  /** All rows again, in the same order; those of another width go to the receiver. */
  public DataRows.Source rowsAnd(RaggedRows ragged) {
    return () -> DataRows.open(text, layout, ragged, skipped);
  }

  /** All rows again; those of another width are added to the faults. */
  public DataRows.Source rowsReportingTo(DatasetFaults faults) {
    return rowsAnd((line, cells) ->
        faults.add(
            DatasetFault.ofLine(
                text.name(), line, null, ImportNote.FAULT_CELLS.sentence(cells, layout.width()))));
  }

  /** The rows that have the width of the table. */
  public DataRows.Source rows() {
    return rowsAnd((line, cells) -> {});
  }

  public void forEach(TableText.Rows out) throws IOException {
    rows().forEach(row -> out.add(row.texts(layout.width())));
  }

  /** The names as the file has them: empty for a column without one. */
  public List<String> header() {
    return IntStream.range(0, layout.width())
        .mapToObj(at -> layout.header() && layout.unnamed().get(at) ? "" : layout.names().get(at))
        .toList();
  }

  /** Writes another table for the same file. Its first row has the names of its columns. */
  public ProfiledTable rewritten(Path folder, IOConsumer<TableText.Rows> rows) throws IOException {
    // Semicolons tell that commas separate decimals.
    String delimiter = layout.hasSemicolons() ? ";" : ",";
    int[] lost = {skippedBelowHeader()};
    // This pass only counts the rows of another width, which the new table will not know of.
    rowsAnd((line, cells) -> lost[0]++).forEach(row -> {});
    TableText other = text.rewritten(folder, delimiter, rows, TableWarnings.skippedLines(lost[0]));
    return CloseOnFailure.get(other, () -> of(other, delimiter, true, List.of(), gaps));
  }

  public int skippedBelowHeader() {
    return notes - layout.notes();
  }

  /** The character between the cells of the file; null for a workbook, which has none. */
  public @Nullable String delimiter() {
    return text.delimiter() == null ? layout.delimiter() : null;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
