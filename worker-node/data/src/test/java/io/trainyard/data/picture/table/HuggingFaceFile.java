package io.trainyard.data.picture.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/** Writes Parquet with a struct of files and a label, as Hugging Face does, but unpacked. */
final class HuggingFaceFile {
  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

  private HuggingFaceFile() {}

  /** Takes the names of the classes as a JSON list, or null. */
  static byte[] of(List<byte[]> files, int[] labels, @Nullable String names) throws IOException {
    ByteArrayOutputStream binary = new ByteArrayOutputStream();
    ByteArrayOutputStream numbers = new ByteArrayOutputStream();
    for (int row = 0; row < files.size(); row++) {
      BytesUtils.writeIntLittleEndian(binary, files.get(row).length);
      binary.writeBytes(files.get(row));
      BytesUtils.writeIntLittleEndian(numbers, labels[row]);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(MAGIC);
    List<ColumnChunk> chunks =
        List.of(
            chunk(file, Type.BYTE_ARRAY, binary, files.size()),
            chunk(file, Type.INT32, numbers, files.size()));
    List<SchemaElement> schema =
        List.of(
            new SchemaElement("root").setNum_children(2),
            field("image").setNum_children(1),
            field("bytes").setType(Type.BYTE_ARRAY),
            field("label").setType(Type.INT32));
    FileMetaData footer =
        new FileMetaData(1, schema, files.size(), List.of(new RowGroup(chunks, 0, files.size())));
    if (names != null) {
      String info = "{\"info\":{\"features\":{\"label\":{\"names\":" + names + "}}}}";
      footer.addToKey_value_metadata(new KeyValue("huggingface").setValue(info));
    }
    int start = file.size();
    Util.writeFileMetaData(footer, file);
    BytesUtils.writeIntLittleEndian(file, file.size() - start);
    file.writeBytes(MAGIC);
    return file.toByteArray();
  }

  private static SchemaElement field(String name) {
    return new SchemaElement(name).setRepetition_type(FieldRepetitionType.REQUIRED);
  }

  private static ColumnChunk chunk(
      ByteArrayOutputStream file, Type type, ByteArrayOutputStream values, int rows)
      throws IOException {
    long start = file.size();
    Util.writePageHeader(
        new PageHeader(PageType.DATA_PAGE, values.size(), values.size())
            .setData_page_header(
                new DataPageHeader(rows, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
        file);
    values.writeTo(file);
    return new ColumnChunk(start)
        .setMeta_data(
            new ColumnMetaData(
                type, List.of(), List.of(), CompressionCodec.UNCOMPRESSED, rows, 0, 0, start));
  }
}
