package io.trainyard.data.table.format;

import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.staging.DatasetErrors;
import java.util.Locale;

/** The size limits of table files. */
public final class TableLimits {
  /** Size of the text of a table that is compressed or a spreadsheet. Plain text may be larger. */
  public static final long MAX_UNPACKED_BYTES = Unpacker.MAX_BYTES;

  public static final int MAX_COLUMNS = 50_000;

  /** A longer cell means a missing quote or another file format. */
  public static final int MAX_CELL_LENGTH = 1_000_000;

  public static final int MAX_ROW_LENGTH = 10_000_000;

  private TableLimits() {}

  static void checkCell(String name, int length) {
    check(name, length, MAX_CELL_LENGTH, "a cell above the limit of %,d characters");
  }

  static void checkRow(String name, long length) {
    check(name, length, MAX_ROW_LENGTH, "a row above the limit of %,d characters");
  }

  static void checkColumns(String name, int columns) {
    check(name, columns, MAX_COLUMNS, "more than the limit of %,d columns");
  }

  private static void check(String name, long value, int limit, String words) {
    if (value > limit) {
      throw DatasetErrors.invalidFile(
          name + " has " + String.format(Locale.ROOT, words, limit) + ".");
    }
  }

  /** Checks the size of an unpacked part, or of the text that is made from it. */
  static void checkBytes(String name, long bytes) {
    if (bytes > MAX_UNPACKED_BYTES) {
      throw tooLarge(name, MAX_UNPACKED_BYTES);
    }
  }

  static RuntimeException tooLarge(String name, long maxBytes) {
    return DatasetErrors.invalidFile(
        "%s unpacks to more than the limit of %d MB. Save the table as CSV."
            .formatted(name, maxBytes >> 20));
  }
}
