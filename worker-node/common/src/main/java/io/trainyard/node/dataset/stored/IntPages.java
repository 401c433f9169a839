package io.trainyard.node.dataset.stored;

import io.trainyard.data.item.CorruptChunkException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A list with an int from 0 to below {@code limit} for each item of a dataset, stored in blobs of
 * which all but the last are full. Reading a blob that does not fit throws CorruptChunkException.
 */
public record IntPages(
    List<String> blobs, long items, long limit, Function<String, byte[]> reader) {
  public static final int PER_PAGE = 1 << 18;

  public static void write(IntStream numbers, Consumer<byte[]> pages) {
    ByteBuffer page = ByteBuffer.allocate(PER_PAGE * Integer.BYTES);
    for (PrimitiveIterator.OfInt next = numbers.iterator(); next.hasNext(); ) {
      page.putInt(next.nextInt());
      if (!page.hasRemaining() || !next.hasNext()) {
        pages.accept(Arrays.copyOf(page.array(), page.position()));
        page.clear();
      }
    }
  }

  public IntPages {
    if (blobs.size() != (items + PER_PAGE - 1) / PER_PAGE) {
      throw new CorruptChunkException(blobs.size() + " blobs cannot describe " + items + " items");
    }
  }

  /** Creates pages for numbers that are less than the number of items. */
  public static IntPages of(List<String> blobs, long items, Function<String, byte[]> reader) {
    return new IntPages(blobs, items, items, reader);
  }

  public int[] page(int number) {
    byte[] raw = reader.apply(blobs.get(number));
    int[] numbers = new int[(int) Math.min(PER_PAGE, items - (long) number * PER_PAGE)];
    if (raw.length != numbers.length * Integer.BYTES) {
      throw new CorruptChunkException("a blob does not have a number for each item");
    }
    ByteBuffer.wrap(raw).asIntBuffer().get(numbers);
    if (Arrays.stream(numbers).anyMatch(value -> value < 0 || value >= limit)) {
      throw new CorruptChunkException("a blob has a number that is no item");
    }
    return numbers;
  }

  public int[] all() {
    IntBuffer all = IntBuffer.allocate(Math.toIntExact(items));
    IntStream.range(0, blobs.size()).forEach(number -> all.put(page(number)));
    return all.array();
  }
}
