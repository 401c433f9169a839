package io.trainyard.data.table.format;

import io.trainyard.data.staging.DatasetErrors;

/**
 * What a file may have at most.
 *
 * @param maxBytes size of each part, unpacked, and of the text that is made from it
 */
public record ConversionLimits(long maxBytes, int maxColumns, int maxCellLength) {
  RuntimeException tooLarge(String name) {
    return DatasetErrors.invalidFile(
        "%s unpacks to more than the limit of %d MB. Save the table as CSV."
            .formatted(name, maxBytes >> 20));
  }
}
