package io.trainyard.contract.codec;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.Reader;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/** Writes CSV (RFC 4180) and reads it back, with the library FastCSV. Thread-safe. */
public final class Csv {
  /** Readers drop the blanks around a cell unless it is in quotes. */
  private static final QuoteStrategy KEEP_BLANKS =
      new QuoteStrategy() {
        @Override
        public boolean quoteValue(int line, int column, String cell) {
          return !cell.equals(cell.strip());
        }
      };

  /** A sign alone or before a number is no formula. */
  private static final Pattern FORMULA =
      Pattern.compile("\\s*+(?:[=@]|[+-](?!\\p{Sc}?[\\d.,]*+(?:[eE][+-]?\\d++)? ?[%\\p{Sc}]?$))");

  private Csv() {}

  /** A line with its line break. Cells are quoted only if they need it. */
  public static String line(List<String> cells) {
    return line(cells, ',', LineDelimiter.CRLF);
  }

  /** A line that ends with a line feed alone. */
  public static String unixLine(List<String> cells, char delimiter) {
    return line(cells, delimiter, LineDelimiter.LF);
  }

  private static String line(List<String> cells, char delimiter, LineDelimiter end) {
    StringWriter line = new StringWriter();
    CsvWriter.builder()
        .fieldSeparator(delimiter)
        .lineDelimiter(end)
        .quoteStrategy(KEEP_BLANKS)
        .bufferSize(0)
        .build(line)
        .writeRecord(cells);
    return line.toString();
  }

  /** A line that people may open in a spreadsheet: no cell of it is a formula. */
  public static String lineWithoutFormulas(List<String> cells) {
    return line(cells.stream().map(Csv::asText).toList());
  }

  /** Puts an apostrophe before a text that a spreadsheet would run as a formula. */
  public static String asText(String cell) {
    return FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell;
  }

  /** Removes the apostrophe of {@link #asText}. */
  public static String withoutApostrophe(String cell) {
    return cell.startsWith("'") && asText(cell.substring(1)).equals(cell)
        ? cell.substring(1)
        : cell;
  }

  /**
   * The cells of each line, also of empty ones. The caller closes the reader. The iterator throws
   * an UncheckedIOException, or a {@link CsvParseException} if text follows a closing quote.
   */
  public static Iterator<List<String>> rows(Reader file, char delimiter) {
    return CsvReader.builder()
        .fieldSeparator(delimiter)
        .skipEmptyLines(false)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .trimWhitespacesAroundQuotes(true)
        .build(CsvRecordHandler.of(limits -> limits.maxFields(Integer.MAX_VALUE)), file)
        .stream()
        .map(CsvRecord::getFields)
        .iterator();
  }
}
