package io.trainyard.data.idx;

/** The maximum size of an unpacked IDX file. */
public record IdxFileSizeLimit(long maxBytes) {
  private static final long GIB = 1L << 30;

  public IdxFileSizeLimit {
    if (maxBytes < 1) {
      throw new IllegalArgumentException("mostBytes must be positive, not " + maxBytes);
    }
  }

  /** 64 GiB per file. */
  public static IdxFileSizeLimit defaults() {
    return new IdxFileSizeLimit(64 * GIB);
  }
}
