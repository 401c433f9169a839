package io.trainyard.data.table.format;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.trainyard.data.staging.DatasetErrors;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.jspecify.annotations.Nullable;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/** Unpacks the pages of one column in a row group, one after the other. Not thread-safe. */
final class ParquetPages implements PageReader {
  private static final int MAX_DICTIONARY_VALUES = 1 << 21;
  private static final int MAX_HEADER_BYTES = 4 << 20;
  private static final int SNAPPY_WINDOW = 1 << 16;

  private final String name;
  private final ColumnMetaData chunk;
  private final ParquetColumn column;
  private final PageBuffers buffers;
  private final InputStream in;

  /** The header of a page whose content is not read yet. */
  private @Nullable PageHeader pending;

  /** Takes over the position of the file. */
  ParquetPages(
      String name,
      FileChannel file,
      ColumnMetaData chunk,
      ParquetColumn column,
      PageBuffers buffers)
      throws IOException {
    long dictionary = chunk.getDictionary_page_offset();
    long data = chunk.getData_page_offset();
    file.position(dictionary > 0 && dictionary < data ? dictionary : data);
    this.name = name;
    this.chunk = chunk;
    this.column = column;
    this.buffers = buffers;
    this.in = new BufferedInputStream(Channels.newInputStream(file));
  }

  @Override
  public long getTotalValueCount() {
    return chunk.getNum_values();
  }

  @Override
  public @Nullable DictionaryPage readDictionaryPage() {
    try {
      PageHeader header = nextHeader();
      if (!header.isSetDictionary_page_header()) {
        pending = header;
        return null;
      }
      int values = header.getDictionary_page_header().getNum_values();
      if (values > MAX_DICTIONARY_VALUES) {
        throw DatasetErrors.invalidFile(
            name
                + " has too many different values in a row group: save it with smaller row groups, or as CSV.");
      }
      BytesInput bytes = unpack(content(header), 0, header, chunk.getCodec());
      return new DictionaryPage(bytes, values, Encoding.PLAIN);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public DataPage readPage() {
    try {
      PageHeader header = nextHeader();
      return header.isSetData_page_header_v2()
          ? ParquetCounts.checked(secondVersion(header), column)
          : ParquetCounts.checked(firstVersion(header), column);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private PageHeader nextHeader() throws IOException {
    PageHeader header = pending == null ? readHeader() : pending;
    pending = null;
    return header;
  }

  /** The library's own method would allocate 100 MB for a damaged length. */
  private PageHeader readHeader() throws IOException {
    PageHeader header = new PageHeader();
    try {
      header.read(
          new TCompactProtocol(new TIOStreamTransport(in), MAX_HEADER_BYTES, MAX_HEADER_BYTES));
    } catch (TException e) {
      throw new IOException("the header of a page is damaged", e);
    }
    return header;
  }

  private DataPageV1 firstVersion(PageHeader header) throws IOException {
    DataPageHeader page = header.getData_page_header();
    return new DataPageV1(
        unpack(content(header), 0, header, chunk.getCodec()),
        page.getNum_values(),
        header.getUncompressed_page_size(),
        null,
        Encoding.valueOf(page.getRepetition_level_encoding().name()),
        Encoding.valueOf(page.getDefinition_level_encoding().name()),
        Encoding.valueOf(page.getEncoding().name()));
  }

  /** Such a page starts with its levels, which are never compressed. */
  private DataPageV2 secondVersion(PageHeader header) throws IOException {
    DataPageHeaderV2 page = header.getData_page_header_v2();
    ByteBuffer content = content(header);
    int repetitions = page.getRepetition_levels_byte_length();
    int definitions = page.getDefinition_levels_byte_length();
    CompressionCodec codec =
        page.isIs_compressed() ? chunk.getCodec() : CompressionCodec.UNCOMPRESSED;
    return DataPageV2.uncompressed(
        page.getNum_rows(),
        page.getNum_nulls(),
        page.getNum_values(),
        BytesInput.from(content.slice(0, repetitions)),
        BytesInput.from(content.slice(repetitions, definitions)),
        Encoding.valueOf(page.getEncoding().name()),
        unpack(content, repetitions + definitions, header, codec),
        null);
  }

  private ByteBuffer content(PageHeader header) throws IOException {
    ByteBuffer content = buffers.read(in, header.getCompressed_page_size());
    if (header.isSetCrc()) {
      CRC32 sum = new CRC32();
      sum.update(content.duplicate());
      if ((int) sum.getValue() != header.getCrc()) {
        throw new IOException("a page has a wrong checksum");
      }
    }
    return content;
  }

  private BytesInput unpack(ByteBuffer content, int from, PageHeader header, CompressionCodec codec)
      throws IOException {
    int size = header.getUncompressed_page_size() - from;
    if (size == 0) {
      return BytesInput.from(new byte[0]);
    }
    try (InputStream plain =
        unpacking(codec, ByteBufferInputStream.wrap(content.slice(from, content.limit() - from)))) {
      return BytesInput.from(buffers.read(plain, size));
    }
  }

  private InputStream unpacking(CompressionCodec codec, InputStream packed) throws IOException {
    return switch (codec) {
      case UNCOMPRESSED -> packed;
      case SNAPPY -> new SnappyCompressorInputStream(packed, SNAPPY_WINDOW);
      case GZIP -> new GZIPInputStream(packed);
      case ZSTD -> new ZstdInputStreamNoFinalizer(packed);
      case LZ4_RAW -> new BlockLZ4CompressorInputStream(packed);
      case LZO, BROTLI, LZ4 ->
          throw DatasetErrors.invalidFile(
              "%s is compressed with %s: save it with Snappy, zstd or gzip."
                  .formatted(name, codec));
    };
  }
}
