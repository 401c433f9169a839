package io.trainyard.data.table.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.data.staging.DatasetErrors;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.api.PrimitiveConverter;

/**
 * A Parquet file. Apache's library decodes the values; its reader of whole files is not used,
 * because that needs Hadoop and holds a whole row group. One page of one column is in memory.
 */
final class ParquetFile {
  private static final String MAGIC = "PAR1";
  private static final int TAIL_BYTES = Integer.BYTES + MAGIC.length();
  private static final int MAX_FOOTER_BYTES = 16 << 20;

  private final String name;
  private final FileChannel file;
  private final PageBuffers buffers;
  private final List<RowGroup> groups;
  private final List<ParquetColumn> columns;
  private final List<KeyValue> metadata;

  /**
   * Reads the footer. Like all methods, it reports damage with runtime exceptions of many kinds.
   */
  ParquetFile(String name, FileChannel file, PageBuffers buffers) {
    this.name = name;
    this.file = file;
    this.buffers = buffers;
    FileMetaData footer = footer(name, file);
    this.groups = footer.getRow_groups().stream().filter(group -> group.getNum_rows() > 0).toList();
    this.columns = ParquetColumn.of(footer.getSchema());
    this.metadata = Objects.requireNonNullElse(footer.getKey_value_metadata(), List.of());
    TableLimits.checkColumns(name, columns.size());
    TableLimits.checkBytes(name, (long) (rows() * columns.size()));
  }

  List<ParquetColumn> columns() {
    return columns;
  }

  /** The result is a double, which the counts of a damaged file cannot overflow. */
  double rows() {
    return groups.stream().mapToDouble(RowGroup::getNum_rows).sum();
  }

  List<RowGroup> groups() {
    return groups;
  }

  /**
   * Returns whether a column has neither lists nor binary data.
   *
   * @param list whether a plain list is wanted
   */
  boolean isReadable(int index, boolean list) throws IOException {
    ParquetColumn column = columns.get(index);
    if (column.repeated() || !ParquetValues.mayBeBinary(column.element())) {
      return !column.repeated() || (list && column.repetitionLevel() == 1);
    }
    for (RowGroup group : groups) {
      ColumnReader values = open(index, group);
      for (long row = 0; row < group.getNum_rows(); row++) {
        if (isPresent(values) && !ParquetValues.isText(values.getBinary())) {
          return false;
        }
        values.consume();
      }
    }
    return true;
  }

  /** The description of the columns that Hugging Face stores; a missing node for other files. */
  JsonNode features() {
    String json =
        metadata.stream()
            .filter(pair -> "huggingface".equals(pair.getKey()))
            .findFirst()
            .map(KeyValue::getValue)
            .orElse("{}");
    try {
      return Json.tree(json.getBytes(StandardCharsets.UTF_8)).path("info").path("features");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first bytes of the values in the first rows of a binary column. */
  List<byte[]> starts(int index, int rows, int bytes) throws IOException {
    List<byte[]> starts = new ArrayList<>();
    if (groups.isEmpty()) {
      return starts;
    }
    ColumnReader values = open(index, groups.get(0));
    for (long row = 0; row < Math.min(rows, groups.get(0).getNum_rows()); row++) {
      if (isPresent(values)) {
        ByteBuffer value = values.getBinary().toByteBuffer();
        byte[] start = new byte[Math.min(bytes, value.remaining())];
        value.get(start);
        starts.add(start);
      }
      values.consume();
    }
    return starts;
  }

  /** A missing picture is an empty file. */
  void copyPictures(int index, RowGroup group, TransposedCells cells, ParquetPictures pictures)
      throws IOException {
    ColumnReader values = open(index, group);
    for (long row = 0; row < group.getNum_rows(); row++) {
      cells.add(
          pictures.add(
              isPresent(values) ? values.getBinary().toByteBuffer() : ByteBuffer.allocate(0)));
      values.consume();
    }
  }

  /** If {@code classNames} is an array, its names replace the numbers of a column without lists. */
  void copy(int index, RowGroup group, TransposedCells cells, JsonNode classNames)
      throws IOException {
    ColumnReader values = open(index, group);
    if (columns.get(index).repeated()) {
      copyLists(index, group, values, cells);
      return;
    }
    for (long row = 0; row < group.getNum_rows(); row++) {
      String cell = text(index, values);
      cells.add(classNames.isArray() ? className(cell, classNames) : cell);
      values.consume();
    }
  }

  private String text(int index, ColumnReader values) {
    return isPresent(values) ? ParquetValues.text(name, columns.get(index), values) : "";
  }

  /** A test set whose labels are kept secret has the label -1. */
  private static String className(String cell, JsonNode names) {
    return cell.matches("\\d{1,9}")
        ? names.path(Integer.parseInt(cell)).asText(cell)
        : cell.equals("-1") ? "" : cell;
  }

  /** Writes each list as JSON, so that its values may have commas. */
  private void copyLists(int index, RowGroup group, ColumnReader values, TransposedCells cells)
      throws IOException {
    long left = group.getColumns().get(index).getMeta_data().getNum_values();
    for (long row = 0; row < group.getNum_rows(); row++) {
      if (left <= 0) {
        throw new IllegalArgumentException("a column is shorter than its row group");
      }
      List<String> list = new ArrayList<>();
      int length = 0;
      do {
        String value = text(index, values);
        length += value.length() + 1;
        TableLimits.checkCell(name, length);
        if (!value.isEmpty()) {
          list.add(value);
        }
        values.consume();
      } while (--left > 0 && values.getCurrentRepetitionLevel() > 0);
      cells.add(Json.text(list));
    }
  }

  private static boolean isPresent(ColumnReader values) {
    return values.getCurrentDefinitionLevel() >= values.getDescriptor().getMaxDefinitionLevel();
  }

  private static FileMetaData footer(String name, FileChannel file) {
    try {
      long end = file.size() - TAIL_BYTES;
      ByteBuffer tail = ByteBuffer.allocate(TAIL_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      file.read(tail, end);
      int length = tail.getInt(0);
      if (!new String(tail.array(), StandardCharsets.ISO_8859_1).endsWith(MAGIC)) {
        throw new IOException("the footer is missing");
      }
      file.position(end - length);
      if (length > MAX_FOOTER_BYTES) {
        throw DatasetErrors.invalidFile(
            "%s describes its columns in more than the limit of %d MB. Save it with larger row groups, or as CSV."
                .formatted(name, MAX_FOOTER_BYTES >> 20));
      }
      return Util.readFileMetaData(new BufferedInputStream(Channels.newInputStream(file)), length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ColumnReader open(int index, RowGroup group) throws IOException {
    ParquetColumn column = columns.get(index);
    ColumnMetaData chunk = group.getColumns().get(index).getMeta_data();
    if (!column.repeated() && chunk.getNum_values() != group.getNum_rows()) {
      throw new IllegalArgumentException("a column has another length than its row group");
    }
    return new ColumnReaderImpl(
        column.descriptor(),
        new ParquetPages(name, file, chunk, column, buffers),
        new PrimitiveConverter() {},
        null);
  }
}
