package io.trainyard.data.item;

/** How large the chunks of datasets are, before compression. */
public final class ChunkSize {
  /** The limit in bytes. Each chunk but the last of a split is less than one item short of it. */
  public static final int MAX_BYTES = 5_000_000;

  /** The size of the largest item that fits into a chunk with its class. */
  public static final int MAX_ITEM_BYTES = MAX_BYTES - Character.BYTES;

  private ChunkSize() {}
}
