package io.trainyard.data.table.file;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorOutputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;

/** Writes a Parquet file of three rows: each column has a value, a gap, and the value again. */
final class ParquetBuilder {
  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
  private static final int ROWS = 3;

  /**
   * The length of the levels, the packed levels 1 0 1, and two packed positions in the dictionary.
   */
  private static final byte[] PAGE = {2, 0, 0, 0, 3, 0b101, 1, 3, 0};

  private final CompressionCodec codec;
  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private final List<SchemaElement> schema = new ArrayList<>(List.of(new SchemaElement("root")));
  private final List<ColumnChunk> chunks = new ArrayList<>();

  ParquetBuilder(CompressionCodec codec) {
    this.codec = codec;
    file.writeBytes(MAGIC);
  }

  ParquetBuilder column(SchemaElement column, byte[] value) throws IOException {
    schema.add(
        column.isSetRepetition_type()
            ? column
            : column.setRepetition_type(FieldRepetitionType.OPTIONAL));
    long start = file.size();
    page(
        new PageHeader(PageType.DICTIONARY_PAGE, 0, 0)
            .setDictionary_page_header(new DictionaryPageHeader(1, Encoding.PLAIN)),
        value);
    page(
        new PageHeader(PageType.DATA_PAGE, 0, 0)
            .setData_page_header(
                new DataPageHeader(ROWS, Encoding.RLE_DICTIONARY, Encoding.RLE, Encoding.RLE)),
        PAGE);
    chunks.add(
        new ColumnChunk(start)
            .setMeta_data(
                new ColumnMetaData(
                    column.getType(),
                    List.of(),
                    List.of(column.getName()),
                    codec,
                    ROWS,
                    0,
                    0,
                    start)));
    return this;
  }

  private void page(PageHeader header, byte[] content) throws IOException {
    byte[] packed = pack(content);
    Util.writePageHeader(
        header.setUncompressed_page_size(content.length).setCompressed_page_size(packed.length),
        file);
    file.writeBytes(packed);
  }

  private byte[] pack(byte[] content) throws IOException {
    if (codec == CompressionCodec.ZSTD) {
      return Zstd.compress(content);
    }
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out =
        switch (codec) {
          case SNAPPY -> new SnappyCompressorOutputStream(packed, content.length);
          case GZIP -> new GZIPOutputStream(packed);
          default -> packed;
        }) {
      out.write(content);
    }
    return packed.toByteArray();
  }

  byte[] bytes() throws IOException {
    schema.get(0).setNum_children(chunks.size());
    int start = file.size();
    Util.writeFileMetaData(
        new FileMetaData(1, schema, ROWS, List.of(new RowGroup(chunks, 0, ROWS))), file);
    BytesUtils.writeIntLittleEndian(file, file.size() - start);
    file.writeBytes(MAGIC);
    return file.toByteArray();
  }
}
