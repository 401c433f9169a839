package io.trainyard.data.table.file;

import io.trainyard.data.archive.Unpacker;

/** What a table file may have at most. */
public final class TableLimits {
  /** Size of the text of a table that is compressed or a spreadsheet. Plain text may be larger. */
  public static final long MAX_UNPACKED_BYTES = Unpacker.MAX_BYTES;

  public static final int MAX_COLUMNS = 50_000;

  /** A longer cell means a missing quote or another file format. */
  public static final int MAX_CELL_LENGTH = 1_000_000;

  /** Characters in all cells of a row. */
  public static final int MAX_ROW_LENGTH = 10_000_000;

  private TableLimits() {}
}
