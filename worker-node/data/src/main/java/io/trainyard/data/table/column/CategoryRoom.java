package io.trainyard.data.table.column;

/** Limits what columns that become categories may add to a dataset. Not thread-safe. */
final class CategoryRoom {
  /** The most floats that such columns may add to all rows together (200 MB). */
  private static final long MAX_NUMBERS = 50_000_000;

  /** The most inputs that such columns may add to one row. */
  private static final int MAX_INPUTS = 2000;

  /** The inputs that a category takes before it shares the room for frequent words. */
  private static final int USUAL_INPUTS = 100;

  private long inputs;

  /** Returns false, and takes nothing, if a column with so many values does not fit. */
  boolean take(long values, long rows) {
    long with = inputs + Math.min(USUAL_INPUTS, values);
    boolean fits = with <= MAX_INPUTS && with * rows <= MAX_NUMBERS;
    inputs = fits ? with : inputs;
    return fits;
  }
}
