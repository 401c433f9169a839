package io.trainyard.data.origin;

import io.trainyard.data.item.CorruptChunkException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** The origins of consecutive items as lines in UTF-8. The array is not copied. */
public final class OriginPage {
  static final int MAX_BYTES = 1 << 20;

  private final byte[] raw;
  private final int[] starts;

  /** Throws CorruptChunkException if the page is too large. */
  public OriginPage(byte[] raw) {
    if (raw.length > MAX_BYTES) {
      throw new CorruptChunkException("a page of origins has " + raw.length + " bytes");
    }
    this.raw = raw;
    this.starts =
        IntStream.rangeClosed(0, raw.length).filter(at -> at == 0 || raw[at - 1] == '\n').toArray();
  }

  public int items() {
    return starts.length - 1;
  }

  /** Throws CorruptChunkException if its line is no origin. */
  public ItemOrigin get(int index) {
    int length = starts[index + 1] - starts[index] - 1;
    return ItemOrigin.parse(new String(raw, starts[index], length, StandardCharsets.UTF_8));
  }

  /** Returns a page with only the cells at these positions. */
  public OriginPage withCells(List<Integer> positions) {
    StringBuilder lines = new StringBuilder();
    for (int index = 0; index < items(); index++) {
      ItemOrigin all = get(index);
      List<String> cells =
          positions.stream().filter(at -> at < all.cells().size()).map(all.cells()::get).toList();
      lines.append(new ItemOrigin(all.file(), all.line(), cells).toLine()).append('\n');
    }
    return new OriginPage(lines.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the array itself, not a copy. */
  public byte[] raw() {
    return raw;
  }
}
