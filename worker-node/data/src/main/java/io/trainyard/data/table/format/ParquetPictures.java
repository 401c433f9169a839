package io.trainyard.data.table.format;

import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The picture files in a column of Parquet files, as Hugging Face writes it. They wait in one file
 * on disk, and their cells hold their positions. One thread adds them; then any thread may read.
 */
public final class ParquetPictures implements Closeable {
  private static final String BYTES = ".bytes";
  private static final int TRIED_VALUES = 10;

  /** This is more than any format needs to be recognised. */
  private static final int START_BYTES = 4096;

  private final String name;
  private final String column;
  private final long maxBytes;
  private final FileChannel file;
  private long[] starts = {0};
  private int size;
  private int index = -1;

  /** Closing it deletes what it has put into the folder. */
  public ParquetPictures(DatasetFile table, String column, Path folder) throws IOException {
    this.name = table.name();
    this.column = column;
    // Picture files hardly shrink, so only a file that repeats them unpacks to much more.
    this.maxBytes = TableLimits.MAX_UNPACKED_BYTES + Files.size(table.path());
    this.file = ScratchChannel.open(folder, "pictures-");
  }

  /**
   * The first column such as image.bytes that has pictures. Sounds are stored in the same way.
   *
   * @param isPicture decides by the start of a file
   */
  public static Optional<String> columnIn(
      ParquetTable.Part part, Path folder, Predicate<byte[]> isPicture) throws IOException {
    List<String> found = new ArrayList<>();
    ParquetTable.forEach(
        part.name(),
        folder,
        List.of(part),
        empty -> {},
        (read, file) -> {
          for (int index = 0; index < file.columns().size(); index++) {
            ParquetColumn column = file.columns().get(index);
            if (hasFiles(column)
                && file.starts(index, TRIED_VALUES, START_BYTES).stream().anyMatch(isPicture)) {
              found.add(column.title());
            }
          }
        });
    return found.stream().findFirst();
  }

  private static boolean hasFiles(ParquetColumn column) {
    return !column.repeated()
        && column.title().endsWith(BYTES)
        && ParquetValues.mayBeBinary(column.element());
  }

  /**
   * The position of its column in the table that was written, which may spell its name otherwise.
   */
  public int index() {
    return index;
  }

  void writtenAt(int position) {
    index = position;
  }

  String column() {
    return column;
  }

  public String pathColumn() {
    return column.substring(0, column.length() - BYTES.length()) + ".path";
  }

  /** Returns the cell that stands for the picture. */
  String add(ByteBuffer picture) throws IOException {
    long end = starts[size] + picture.remaining();
    if (end > maxBytes) {
      throw DatasetErrors.invalidFile(
          "The pictures in %s unpack to more than the limit of %d MB. Save them as files, in a folder for each class."
              .formatted(name, maxBytes >> 20));
    }
    while (picture.hasRemaining()) {
      file.write(picture);
    }
    if (size + 1 == starts.length) {
      starts = Arrays.copyOf(starts, 2 * starts.length);
    }
    starts[size + 1] = end;
    return Integer.toString(size++);
  }

  public int size() {
    return size;
  }

  public long bytes(int position) {
    return starts[position + 1] - starts[position];
  }

  public byte[] read(int position) throws IOException {
    ByteBuffer picture = ByteBuffer.allocate(Math.toIntExact(bytes(position)));
    while (picture.hasRemaining()) {
      if (file.read(picture, starts[position] + picture.position()) < 0) {
        throw new EOFException("the pictures of " + name + " end early");
      }
    }
    return picture.array();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
