package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.TextColumn;

/** Chooses the room for the texts of a column from their lengths. Not thread-safe. */
public final class TextLengths {
  /** New texts may be longer than all texts of the training data. */
  private static final int MIN_BYTES = 256;

  /** One long text among this many does not make all items larger. */
  private static final int TEXTS_PER_CUT_ONE = 1000;

  private static final int SIZES = Integer.numberOfTrailingZeros(TextColumn.MAX_BYTES / MIN_BYTES);

  /** How many texts do not fit into the smallest size, into twice that size, and so on. */
  private final long[] longer = new long[SIZES];

  private long texts;

  public void add(CharSequence text, long count) {
    texts += count;
    int bytes = 0;
    for (int i = 0; i < text.length() && bytes <= TextColumn.MAX_BYTES; i++) {
      char c = text.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    for (int size = 0; size < SIZES && bytes > MIN_BYTES << size; size++) {
      longer[size] += count;
    }
  }

  public int width() {
    int size = 0;
    while (size < SIZES && longer[size] * TEXTS_PER_CUT_ONE > texts) {
      size++;
    }
    return MIN_BYTES << size;
  }
}
