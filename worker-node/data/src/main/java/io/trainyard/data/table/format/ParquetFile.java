package io.trainyard.data.table.format;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetErrors;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.api.PrimitiveConverter;

/**
 * A Parquet file. Apache's library decodes the values; its reader of whole files is not used,
 * because that needs Hadoop and holds a whole row group. One page of one column is in memory.
 */
public final class ParquetFile {
  private static final String MAGIC = "PAR1";
  private static final int TAIL_BYTES = Integer.BYTES + MAGIC.length();
  private static final int MAX_FOOTER_BYTES = 16 << 20;

  private final String name;
  private final FileChannel file;
  private final ConversionLimits limits;

  private ParquetFile(String name, FileChannel file, ConversionLimits limits) {
    this.name = name;
    this.file = file;
    this.limits = limits;
  }

  /** Writes the table as text with a header. Needs a temporary file beside the text. */
  public static void convert(String name, Path source, ConversionLimits limits, Path text)
      throws IOException {
    try (FileChannel file = FileChannel.open(source);
        CommaTextWriter out = new CommaTextWriter(name, text, limits)) {
      new ParquetFile(name, file, limits).write(out, text.resolveSibling("."));
    } catch (TrainyardException e) {
      throw e;
    } catch (RuntimeException e) {
      // The library reports damage with exceptions of many kinds.
      throw DatasetErrors.invalidFile(name + " is damaged or cut off.", e)
          .withReason(ReasonCode.FILE_DAMAGED, name);
    }
  }

  private void write(CommaTextWriter out, Path folder) throws IOException {
    FileMetaData footer = footer();
    List<ParquetColumn> columns = ParquetColumn.of(name, footer.getSchema());
    limits.checkColumns(name, columns.size());
    if (footer.getRow_groups().stream().mapToDouble(RowGroup::getNum_rows).sum() * columns.size()
        > limits.maxBytes()) {
      throw limits.tooLarge(name);
    }
    out.row(columns.stream().map(ParquetColumn::title).toList());
    for (RowGroup group : footer.getRow_groups()) {
      if (group.getNum_rows() > 0) {
        try (TransposedCells cells = new TransposedCells(name, folder, limits)) {
          for (int i = 0; i < columns.size(); i++) {
            copy(columns.get(i), group.getColumns().get(i).getMeta_data(), group, cells);
          }
          cells.writeRows(group.getNum_rows(), out);
        }
      }
    }
  }

  private FileMetaData footer() {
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

  private void copy(
      ParquetColumn column, ColumnMetaData chunk, RowGroup group, TransposedCells cells)
      throws IOException {
    if (chunk.getNum_values() != group.getNum_rows()) {
      throw new IllegalArgumentException("a column has another length than its row group");
    }
    ColumnReader values =
        new ColumnReaderImpl(
            column.descriptor(),
            new ParquetPages(name, file, chunk, column.definitionLevel()),
            new PrimitiveConverter() {},
            null);
    cells.startColumn();
    for (long row = 0; row < group.getNum_rows(); row++) {
      cells.add(
          values.getCurrentDefinitionLevel() < column.definitionLevel()
              ? ""
              : ParquetValues.text(name, column, values, limits));
      values.consume();
    }
  }
}
