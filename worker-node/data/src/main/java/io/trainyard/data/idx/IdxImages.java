package io.trainyard.data.idx;

import io.trainyard.data.item.ItemShape;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the images of an IDX file by index. Thread-safe; holds no images in memory. */
public final class IdxImages implements Closeable {
  private final IdxFile file;
  private final ItemShape shape;

  private IdxImages(IdxFile file) {
    this.file = file;
    this.shape = file.header().itemShape();
  }

  /**
   * Opens a file, compressed or not, and checks its header and length.
   *
   * @param stagingDir where a gzip file is unpacked until the images are closed
   * @throws InvalidIdxFileException if it is not a complete IDX file of images
   */
  public static IdxImages open(IdxFileRole role, Path file, Path stagingDir, long maxBytes)
      throws IOException {
    return new IdxImages(IdxFile.open(role, file, stagingDir, maxBytes));
  }

  public IdxFileRole role() {
    return file.header().role();
  }

  public int items() {
    return file.header().items();
  }

  public ItemShape itemShape() {
    return shape;
  }

  /** Writes an item of {@code itemShape().size()} bytes to the buffer. */
  public void read(long index, ByteBuffer into) throws IOException {
    Objects.checkIndex(index, items());
    int size = shape.size();
    ByteBuffer window = into.slice(into.position(), size);
    file.read(index * size, window);
    into.position(into.position() + size);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
