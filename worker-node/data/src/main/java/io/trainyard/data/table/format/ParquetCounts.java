package io.trainyard.data.table.format;

import java.io.IOException;
import java.io.InputStream;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;

/**
 * Checks the counts within a page. The library allocates whatever they say, so one damaged byte
 * could end the process for lack of memory.
 */
final class ParquetCounts {
  private static final int MAX_COUNT = 1 << 22;

  private ParquetCounts() {}

  static DataPageV1 checked(DataPageV1 page, ParquetColumn column) throws IOException {
    ByteBufferInputStream in = page.getBytes().toInputStream();
    checkLevels(in, page, page.getRlEncoding(), column.repetitionLevel());
    checkLevels(in, page, page.getDlEncoding(), column.definitionLevel());
    checkValues(in, page.getValueEncoding());
    return page;
  }

  private static void checkLevels(
      ByteBufferInputStream in, DataPageV1 page, Encoding encoding, int highest)
      throws IOException {
    int width = BytesUtils.getWidthFromMaxInt(highest);
    if (width > 0 && encoding == Encoding.RLE) {
      checkRuns(in.sliceStream(BytesUtils.readIntLittleEndian(in)), width);
    } else {
      in.skipFully(((long) page.getValueCount() * width + Byte.SIZE - 1) / Byte.SIZE);
    }
  }

  static DataPageV2 checked(DataPageV2 page, ParquetColumn column) throws IOException {
    checkRuns(
        page.getRepetitionLevels().toInputStream(),
        BytesUtils.getWidthFromMaxInt(column.repetitionLevel()));
    checkRuns(
        page.getDefinitionLevels().toInputStream(),
        BytesUtils.getWidthFromMaxInt(column.definitionLevel()));
    checkValues(page.getData().toInputStream(), page.getDataEncoding());
    return page;
  }

  private static void checkValues(ByteBufferInputStream in, Encoding encoding) throws IOException {
    if (in.available() == 0) {
      return;
    }
    if (encoding.usesDictionary()) {
      int width = in.read();
      checkRuns(in, width);
    } else if (encoding == Encoding.RLE) {
      checkRuns(in.sliceStream(BytesUtils.readIntLittleEndian(in)), 1);
    } else if (encoding == Encoding.DELTA_BYTE_ARRAY) {
      checkPrefixes(in);
      checkDeltas(in);
    } else if (encoding == Encoding.DELTA_BINARY_PACKED
        || encoding == Encoding.DELTA_LENGTH_BYTE_ARRAY) {
      checkDeltas(in);
    }
  }

  /** A run is one value that repeats or, if its header is odd, groups of eight packed values. */
  private static void checkRuns(InputStream in, int width) throws IOException {
    while (in.available() > 0) {
      int header = BytesUtils.readUnsignedVarInt(in);
      long groups = header % 2 == 0 ? 0 : header >>> 1;
      limited(groups * Byte.SIZE);
      long bytes = header % 2 == 0 ? (width + Byte.SIZE - 1) / Byte.SIZE : groups * width;
      in.skipNBytes(Math.min(bytes, in.available()));
    }
  }

  /** Delta encoding starts with the block size, the miniblocks and the count, which is returned. */
  private static int checkDeltas(ByteBufferInputStream in) throws IOException {
    in.mark(Integer.MAX_VALUE);
    limited(BytesUtils.readUnsignedVarInt(in));
    limited(BytesUtils.readUnsignedVarInt(in));
    int values = BytesUtils.readUnsignedVarInt(in);
    limited(values);
    in.reset();
    return values;
  }

  /** Checks the prefix lengths: how many bytes each text shares with the one before it. */
  private static void checkPrefixes(ByteBufferInputStream in) throws IOException {
    int values = checkDeltas(in);
    DeltaBinaryPackingValuesReader lengths = new DeltaBinaryPackingValuesReader();
    lengths.initFromPage(values, in);
    for (int i = 0; i < values; i++) {
      limited(lengths.readInteger());
    }
  }

  private static void limited(long count) throws IOException {
    if (count < 0 || count > MAX_COUNT) {
      throw new IOException("a page states the count " + count);
    }
  }
}
