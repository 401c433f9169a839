package io.trainyard.data.item;

/** How large the chunks of datasets are, before compression. */
public final class ChunkSize {
  /** The size of every chunk of a dataset except the last one of a split, less one item. */
  public static final int MAX_BYTES = 5_000_000;

  /** The size of the largest item that fits into a chunk with its class. */
  public static final int MAX_ITEM_BYTES = MAX_BYTES - Character.BYTES;

  private ChunkSize() {}
}
