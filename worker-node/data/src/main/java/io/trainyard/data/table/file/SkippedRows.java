package io.trainyard.data.table.file;

/**
 * Which rows below a header are no data. Empty rows and rules never are, and neither are notes
 * below all data.
 */
public enum SkippedRows {
  /** Totals below all data, and rows with a single value wherever they stand. */
  TOTALS_AND_SINGLE_VALUES,
  /** Totals below all data. A new row needs a prediction even if most of its values are missing. */
  TOTALS,
  /** Only notes, because a word such as total is a usual value of this table. */
  NOTES,

  /** Only notes with fewer cells than the table, because a sentence alone can be a row. */
  SHORT_NOTES
}
