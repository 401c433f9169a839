package io.trainyard.data.table.file;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.file.ConvertedFile.Origin;
import io.trainyard.data.table.format.ParquetPictures;
import io.trainyard.data.table.format.ParquetTable;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

  private final String name;
  private final ConvertedFile file;
  private final TextEncoding encoding;
  private @Nullable String head;
  private boolean headComplete;

  private TableText(String name, ConvertedFile file, TextEncoding encoding) {
    this.name = name;
    this.file = file;
    this.encoding = encoding;
  }

  /**
   * Opens a file and converts it if it is no text.
   *
   * @param folder for the text of compressed files and spreadsheets
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET that says what the file
   *     is, if it is no table
   */
  public static TableText open(DatasetFile file, Path folder) throws IOException {
    ConvertedFile converted = ConvertedFile.of(file, folder);
    return CloseOnFailure.get(converted, () -> of(file, converted));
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
    return CloseOnFailure.get(converted, () -> of(file, converted));
  }

  private static TableText of(DatasetFile file, ConvertedFile converted) throws IOException {
    if (converted.origin() == Origin.TEXT) {
      OtherFormat.refuse(DatasetFile.of(converted.path(), file.name()));
    }
    return new TableText(
        file.name(), converted, TextEncoding.detect(file.name(), converted.path()));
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
            rows.accept(
                cells -> {
                  String line =
                      cells.stream()
                          .map(cell -> cell.replace("\"", "\"\""))
                          .collect(Collectors.joining('"' + delimiter + '"', "\"", "\"\n"));
                  written[0] += line.length();
                  ConvertedFile.checkSize(name, written[0]);
                  out.append(line);
                });
          }
          return Stream.concat(warnings().stream(), more.stream()).toList();
        };
    ConvertedFile text = ConvertedFile.convert(Origin.TEXT, folder, conversion);
    return new TableText(name, text, TextEncoding.detect(name, text.path()));
  }

  public String name() {
    return name;
  }

  /** What people should know about the way the file was read, one sentence each. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(file.warnings());
    if (encoding.doubt() != null) {
      warnings.add(encoding.doubt());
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
    return encoding.open(file.path());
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
