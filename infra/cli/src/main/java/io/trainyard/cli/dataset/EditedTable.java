package io.trainyard.cli.dataset;

import de.siegmar.fastcsv.reader.CsvParseException;
import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.TextEncoding;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A CSV file with a column {@code label} or {@code action}, as spreadsheets save it. */
record EditedTable(List<Row> rows, TextEncoding encoding) {

  private static final long MAX_BYTES = 256_000_000;
  private static final int MAX_TITLE_ROWS = 20;

  /**
   * A row that is not empty.
   *
   * @param number from 1, as a spreadsheet counts
   * @param cells by the names of the columns in lower case; of equal names, the first counts
   */
  record Row(Path table, int number, char delimiter, Map<String, String> cells) {

    /** Returns empty if the table has no such column. */
    String text(String column) {
      String cell = cells.getOrDefault(column, "").strip();
      if (cell.contains("\n")) {
        throw refusal("has a quotation mark that is not closed");
      }
      return Csv.withoutApostrophe(cell);
    }

    @Nullable String optional(String column) {
      return text(column).isEmpty() ? null : text(column);
    }

    @Nullable Long whole(String column) {
      String cell = text(column).replaceFirst("[.,]0$", "");
      if (!cell.matches("\\d{0,18}")) {
        throw refusal("needs a whole number as %s, not \"%s\"".formatted(column, cell));
      }
      return cell.isEmpty() ? null : Long.valueOf(cell);
    }

    UsageException refusal(String fault) {
      return new UsageException("Row %d of \"%s\" %s.".formatted(number, table, fault));
    }
  }

  /** Throws a UsageException that names the fault. */
  static EditedTable read(Path file, @Nullable TextEncoding named) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new UsageException("\"" + file + "\" has more than 256 MB. Give it in parts.");
      }
      byte[] bytes = Files.readAllBytes(file);
      TextEncoding encoding = TextEncoding.of(bytes, named);
      String decoded = encoding.decode(bytes);
      String text =
          Normalizer.normalize(
              decoded.replace(TextEncoding.BYTE_ORDER_MARK, ""), Normalizer.Form.NFC);
      for (char delimiter : new char[] {',', ';', '\t', '|'}) {
        Optional<List<Row>> rows = parse(file, text, delimiter);
        if (rows.isPresent()) {
          return new EditedTable(rows.get(), encoding);
        }
      }
    } catch (IOException e) {
      throw new UsageException("\"" + file + "\" does not exist or cannot be read.", e);
    }
    throw new UsageException(
        "\"%s\" must be a CSV file with a header such as file,label or line,action."
            .formatted(file));
  }

  private static Optional<List<Row>> parse(Path file, String text, char delimiter) {
    Iterator<List<String>> lines = Csv.rows(new StringReader(text), delimiter);
    List<String> header = List.of();
    List<Row> rows = new ArrayList<>();
    int number = 1;
    try {
      for (; (!header.isEmpty() || number <= MAX_TITLE_ROWS) && lines.hasNext(); number++) {
        List<String> cells = lines.next();
        List<String> names = cells.stream().map(c -> c.strip().toLowerCase(Locale.ROOT)).toList();
        if (header.isEmpty()) {
          boolean found = names.size() > 1 && (names.contains("label") || names.contains("action"));
          header = found ? names : header;
        } else if (!names.equals(header) && !names.stream().allMatch(String::isEmpty)) {
          rows.add(filled(new Row(file, number, delimiter, new HashMap<>()), header, cells));
        }
      }
    } catch (CsvParseException e) {
      // Before the header, this only shows that the table has another delimiter.
      if (!header.isEmpty()) {
        throw new Row(file, number, delimiter, Map.of())
            .refusal("has text behind a closing quotation mark");
      }
    }
    return header.isEmpty() ? Optional.empty() : Optional.of(rows);
  }

  private static Row filled(Row row, List<String> header, List<String> cells) {
    for (int i = 0; i < cells.size(); i++) {
      if (i < header.size()) {
        row.cells().putIfAbsent(header.get(i), cells.get(i));
      } else if (!cells.get(i).isBlank()) {
        throw row.refusal("has more cells than the header");
      }
    }
    return row;
  }
}
