package io.trainyard.cli.dataset;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Csv;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A CSV file with a column {@code label} or {@code action}, as spreadsheets save it. */
record EditedTable(List<Row> rows) {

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
  static EditedTable read(Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new UsageException("\"" + file + "\" has more than 256 MB. Give it in parts.");
      }
      String text = decode(Files.readAllBytes(file));
      for (char delimiter : new char[] {',', ';', '\t', '|'}) {
        Optional<EditedTable> table = parse(file, text, delimiter);
        if (table.isPresent()) {
          return table.get();
        }
      }
    } catch (IOException e) {
      throw new UsageException("\"" + file + "\" does not exist or cannot be read.", e);
    }
    throw new UsageException(
        "\"%s\" must be a CSV file with a header such as file,label or line,action."
            .formatted(file));
  }

  /** The header is ASCII, so its first zero byte reveals UTF-16 without a byte order mark. */
  private static String decode(byte[] bytes) {
    Charset charset = StandardCharsets.UTF_8;
    if (bytes.length > 1 && (bytes[0] == 0 || bytes[0] == (byte) 0xFE)) {
      charset = StandardCharsets.UTF_16BE;
    } else if (bytes.length > 1 && (bytes[1] == 0 || bytes[0] == (byte) 0xFF)) {
      charset = StandardCharsets.UTF_16LE;
    } else if (!Arrays.equals(bytes, new String(bytes, charset).getBytes(charset))) {
      charset = Charset.forName("windows-1252");
    }
    return Normalizer.normalize(
        new String(bytes, charset).replace("\uFEFF", ""), Normalizer.Form.NFC);
  }

  private static Optional<EditedTable> parse(Path file, String text, char delimiter)
      throws IOException {
    BufferedReader reader = new BufferedReader(new StringReader(text));
    List<String> header = List.of();
    List<Row> rows = new ArrayList<>();
    for (int number = 1; !header.isEmpty() || number <= MAX_TITLE_ROWS; number++) {
      List<String> cells = Csv.read(reader, delimiter).orElse(null);
      if (cells == null) {
        break;
      }
      List<String> names = cells.stream().map(c -> c.strip().toLowerCase(Locale.ROOT)).toList();
      if (header.isEmpty()) {
        boolean found = names.size() > 1 && (names.contains("label") || names.contains("action"));
        header = found ? names : header;
      } else if (!names.equals(header) && !names.stream().allMatch(String::isEmpty)) {
        rows.add(filled(new Row(file, number, delimiter, new HashMap<>()), header, cells));
      }
    }
    return header.isEmpty() ? Optional.empty() : Optional.of(new EditedTable(rows));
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
