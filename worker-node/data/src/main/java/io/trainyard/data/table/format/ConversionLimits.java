package io.trainyard.data.table.format;

import io.trainyard.data.staging.DatasetErrors;
import java.util.Locale;

/**
 * What a file may have at most.
 *
 * @param maxBytes size of each part, unpacked, and of the text that is made from it
 */
public record ConversionLimits(long maxBytes, int maxColumns, int maxCellLength, int maxRowLength) {
  /** Throws INVALID_DATASET if a cell has too many characters. */
  void checkCell(String name, int length) {
    check(name, length, maxCellLength, "a cell above the limit of %,d characters");
  }

  void checkRow(String name, long length) {
    check(name, length, maxRowLength, "a row above the limit of %,d characters");
  }

  void checkColumns(String name, int columns) {
    check(name, columns, maxColumns, "more than the limit of %,d columns");
  }

  private static void check(String name, long value, int limit, String words) {
    if (value > limit) {
      throw DatasetErrors.invalidFile(
          name + " has " + String.format(Locale.ROOT, words, limit) + ".");
    }
  }

  RuntimeException tooLarge(String name) {
    return DatasetErrors.invalidFile(
        "%s unpacks to more than the limit of %d MB. Save the table as CSV."
            .formatted(name, maxBytes >> 20));
  }
}
