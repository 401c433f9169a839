package io.trainyard.data.table.file;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.file.ConvertedFile.Origin;
import io.trainyard.data.table.format.ParquetPictures;
import io.trainyard.data.table.format.ParquetTable;
import java.io.Closeable;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * The text of a table file, whatever its format. It can be read several times. Closing it deletes
 * what was unpacked. Not thread-safe.
 */
public final class TableText implements Closeable {
  private static final int HEAD_LINES = 300;
  private static final int HEAD_CHARACTERS = 4 << 20;

  /** Java puts this in place of bytes that do not fit the encoding. */
  private static final char UNDECODABLE = '\uFFFD';

  private final String name;
  private final ConvertedFile file;

  private @Nullable String head;
  private boolean headComplete;
  private boolean damaged;

  private TableText(String name, ConvertedFile file) {
    this.name = name;
    this.file = file;
  }

  /**
   * Opens a file and converts it if it is no text.
   *
   * @param folder for the text of compressed files and spreadsheets
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET that says what the file
   *     is, if it is no table
   */
  public static TableText open(DatasetFile file, Path folder) throws IOException {
    return new TableText(file.name(), ConvertedFile.of(file, folder));
  }

  /** The column with pictures, if the file is Parquet, or an archive of it, and has one. */
  public static Optional<String> pictureColumn(
      DatasetFile file, Path folder, Predicate<byte[]> isPicture) throws IOException {
    IOFunction<ParquetTable.Part, Optional<String>> search =
        part -> ParquetPictures.columnIn(part, folder, isPicture);
    return ConvertedFile.isParquet(file)
        ? search.apply(ConvertedFile.onlyPart(file))
        : ParquetParts.searchFirst(file, folder, search);
  }

  public static TableText open(DatasetFile file, Path folder, ParquetPictures pictures)
      throws IOException {
    ConvertedFile converted =
        ConvertedFile.isParquet(file)
            ? ConvertedFile.ofParquet(file, List.of(ConvertedFile.onlyPart(file)), folder, pictures)
            : ParquetParts.convert(file, folder, pictures);
    return new TableText(file.name(), converted);
  }

  @FunctionalInterface
  public interface Rows {
    void add(List<String> cells) throws IOException;
  }

  /** Writes another text that stands for the same file, so it has its name and its warnings. */
  public TableText rewritten(
      Path folder, String delimiter, IOConsumer<Rows> rows, List<String> more) throws IOException {
    IOFunction<Path, List<String>> conversion =
        path -> {
          long[] written = {0};
          try (Writer out = Files.newBufferedWriter(path)) {
            rows.accept(cells -> {
              String line = Csv.unixLine(cells, delimiter.charAt(0));
              written[0] += line.length();
              ConvertedFile.checkSize(name, written[0]);
              out.append(line);
            });
          }
          return Stream.concat(file.warnings().stream(), more.stream()).toList();
        };
    return new TableText(name, ConvertedFile.convert(Origin.TEXT, folder, conversion));
  }

  public String name() {
    return name;
  }

  /** What people should know about the way the file was read, one sentence each. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(file.warnings());
    if (damaged) {
      warnings.add(ImportNote.DAMAGED_LETTERS.sentence(name));
    }
    return warnings;
  }

  /** Throws INVALID_DATASET if the label is a column that could not be read. */
  public void checkLabel(@Nullable String label) {
    if (label != null && file.unreadColumns().stream().anyMatch(label.strip()::equalsIgnoreCase)) {
      String column = Words.printable(label.strip());
      throw DatasetErrors.invalidOption("label", ReasonCode.LABEL_UNREAD, column);
    }
  }

  /** The character between the cells, if the format fixes it, as that of a workbook does. */
  public @Nullable Character delimiter() {
    return file.origin() == Origin.TEXT ? null : ',';
  }

  /** Returns whether the last column is the label by the convention of the format, as in ARFF. */
  public boolean hasLabelLast() {
    return file.origin() == Origin.ARFF || hasClassesLast();
  }

  /** Whether the file declares that its last column has classes, even if they are numbers. */
  public boolean hasClassesLast() {
    return file.origin() == Origin.ARFF_OF_CLASSES;
  }

  /** Returns whether the format names the columns, so that the first row is the header. */
  boolean declaresColumns() {
    return file.origin() != Origin.TEXT && file.origin() != Origin.SHEET;
  }

  /** Returns whether rows end with their last cell that is not empty, as in spreadsheets. */
  boolean omitsEmptyCells() {
    return file.origin() != Origin.TEXT;
  }

  public Reader reader() throws IOException {
    return new FilterReader(file.encoding().reader(Files.newInputStream(file.path()))) {
      @Override
      public int read(char[] buffer, int from, int length) throws IOException {
        int read = super.read(buffer, from, length);
        for (int i = from; i < from + read; i++) {
          damaged |= buffer[i] == UNDECODABLE;
        }
        return read;
      }
    };
  }

  /**
   * Passes on the rows below the header with any number of cells, except empty ones and comments.
   */
  public void forEachRawRow(TableLayout layout, IOConsumer<Row> action) throws IOException {
    try (CsvParser parser = new CsvParser(name, reader(), layout.dialect())) {
      long skipped = layout.header() ? layout.rowsBefore() : 0;
      Row row = new Row();
      for (long index = 0; parser.read(row); index++) {
        if (index >= skipped && row.filled(1) > 0 && !row.cell(0).toString().startsWith("#")) {
          action.accept(row);
        }
      }
    }
  }

  /** The first lines; the last of them may be cut off. */
  public String head() throws IOException {
    if (head == null) {
      head = readHead();
      if (head.isBlank()) {
        throw DatasetErrors.invalidFile(ReasonCode.FILE_EMPTY, name);
      }
    }
    return head;
  }

  boolean isHeadComplete() {
    return headComplete;
  }

  private String readHead() throws IOException {
    StringBuilder text = new StringBuilder();
    char[] buffer = new char[1 << 14];
    int lines = 0;
    try (Reader in = reader()) {
      int read = in.read(buffer);
      while (read >= 0 && lines < HEAD_LINES && text.length() < HEAD_CHARACTERS) {
        text.append(buffer, 0, read);
        for (int i = 0; i < read; i++) {
          lines += buffer[i] == '\n' || buffer[i] == '\r' ? 1 : 0;
        }
        read = in.read(buffer);
      }
      headComplete = read < 0;
    }
    return text.toString();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
