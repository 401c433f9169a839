package io.trainyard.data.table.format;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Takes cells column by column and gives them row by row, through a file. Not thread-safe. */
final class TransposedCells implements Closeable {
  /** The size of the buffers of all columns together. */
  private static final int BUFFER_BYTES = 4 << 20;

  private final String name;
  private final FileChannel file;
  private final DataOutputStream out;
  private final List<Long> starts = new ArrayList<>();
  private long size;

  TransposedCells(String name, Path folder) throws IOException {
    this.name = name;
    this.file = ScratchChannel.open(folder, "columns-");
    this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
  }

  void startColumn() {
    starts.add(size);
  }

  void add(String cell) throws IOException {
    TableLimits.checkCell(name, cell.length());
    byte[] bytes = cell.getBytes(StandardCharsets.UTF_8);
    size += Integer.BYTES + bytes.length;
    TableLimits.checkBytes(name, size);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  void repeat(String cell, long rows) throws IOException {
    for (long row = 0; row < rows; row++) {
      add(cell);
    }
  }

  /** Writes this many rows; each column must have as many cells. */
  void writeRows(long rows, CommaTextWriter text) throws IOException {
    out.flush();
    int buffer = 1 + (int) (Math.min(size, BUFFER_BYTES) / starts.size());
    List<DataInputStream> columns =
        starts.stream()
            .map(start -> new DataInputStream(new BufferedInputStream(new Rest(start), buffer)))
            .toList();
    for (long row = 0; row < rows; row++) {
      for (int i = 0; i < columns.size(); i++) {
        DataInputStream column = columns.get(i);
        text.cell(i, new String(column.readNBytes(column.readInt()), StandardCharsets.UTF_8));
      }
      text.endRow();
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** The file from a position on. */
  private final class Rest extends InputStream {
    private long position;

    private Rest(long position) {
      this.position = position;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      int read = file.read(ByteBuffer.wrap(into, from, length), position);
      position += Math.max(0, read);
      return read;
    }
  }
}
