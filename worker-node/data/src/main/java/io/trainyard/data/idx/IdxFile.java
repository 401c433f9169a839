package io.trainyard.data.idx;

import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A complete IDX file whose length matches its header. Thread-safe: any thread can read at any
 * position. A gzip file, detected by its first two bytes, is unpacked to a temporary file, but only
 * up to the length that its header declares, so a gzip bomb does no harm. Closing it deletes the
 * unpacked file.
 */
record IdxFile(IdxHeader header, FileChannel channel, @Nullable Path staged) implements Closeable {
  private static final int COPY_BYTES = 1 << 16;

  /**
   * Opens a file, compressed or not, and checks its header and length.
   *
   * @param stagingDir where a gzip file is unpacked until it is closed
   * @throws InvalidIdxFileException if it is not a complete IDX file for its role
   */
  static IdxFile open(IdxFileRole role, Path file, Path stagingDir, long maxBytes)
      throws IOException {
    return isGzip(file)
        ? openPacked(role, file, stagingDir, maxBytes)
        : openPlain(role, file, maxBytes);
  }

  /**
   * Fills the buffer from the data after the header.
   *
   * @param offset in bytes, from the start of the first item
   */
  void readAt(long offset, ByteBuffer into) throws IOException {
    long position = header.bytes() + offset;
    while (into.hasRemaining()) {
      int read = channel.read(into, position);
      if (read < 0) {
        throw new EOFException(
            "the " + header.role().displayName() + " file became shorter while it was read");
      }
      position += read;
    }
  }

  int items() {
    return header.items();
  }

  /** Writes the bytes of an item to the buffer. */
  void read(long index, ByteBuffer into) throws IOException {
    Objects.checkIndex(index, items());
    int size = (int) header.itemBytes();
    readAt(index * size, into.slice(into.position(), size));
    into.position(into.position() + size);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    if (staged != null) {
      PatientFiles.delete(staged);
    }
  }

  private static IdxFile openPlain(IdxFileRole role, Path file, long maxBytes) throws IOException {
    IdxHeader header;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      header = IdxHeader.read(role, in);
    }
    checkLimit(header, maxBytes);
    long size = Files.size(file);
    if (size < header.fileBytes()) {
      throw truncated(header, size);
    }
    if (size > header.fileBytes()) {
      throw trailing(header);
    }
    return new IdxFile(header, FileChannel.open(file), null);
  }

  private static IdxFile openPacked(IdxFileRole role, Path file, Path stagingDir, long maxBytes)
      throws IOException {
    Path staged = Files.createTempFile(stagingDir, "idx-", ".staged");
    return CloseOnFailure.get(
        () -> PatientFiles.delete(staged),
        () -> new IdxFile(unpack(role, file, staged, maxBytes), FileChannel.open(staged), staged));
  }

  private static IdxHeader unpack(IdxFileRole role, Path file, Path staged, long maxBytes)
      throws IOException {
    BoundedInputStream counted = null;
    try (InputStream raw = new BufferedInputStream(Files.newInputStream(file));
        BoundedInputStream in =
            BoundedInputStream.builder()
                .setInputStream(new GZIPInputStream(raw, COPY_BYTES))
                .get();
        OutputStream out = Files.newOutputStream(staged)) {
      counted = in;
      IdxHeader header = IdxHeader.read(role, in);
      checkLimit(header, maxBytes);
      out.write(new byte[header.bytes()]);
      copy(header, in, out);
      return header;
    } catch (ZipException | EOFException e) {
      throw new InvalidIdxFileException(
          role,
          counted == null ? 0 : counted.getCount(),
          "cannot be unpacked: its gzip data is damaged or cut off");
    }
  }

  private static void copy(IdxHeader header, BoundedInputStream in, OutputStream out)
      throws IOException {
    long wanted = header.fileBytes() - header.bytes();
    if (IOUtils.copyLarge(in, out, 0, wanted, new byte[COPY_BYTES]) < wanted) {
      throw truncated(header, in.getCount());
    }
    if (in.read() >= 0) {
      throw trailing(header);
    }
  }

  private static void checkLimit(IdxHeader header, long maxBytes) {
    if (header.fileBytes() > maxBytes) {
      throw new InvalidIdxFileException(
          header.role(),
          4,
          "declares " + header.fileBytes() + " bytes, more than the limit of " + maxBytes);
    }
  }

  private static InvalidIdxFileException truncated(IdxHeader header, long size) {
    return new InvalidIdxFileException(
        header.role(),
        size,
        "is cut off: its header declares " + header.fileBytes() + " bytes, but it ends at " + size);
  }

  private static InvalidIdxFileException trailing(IdxHeader header) {
    return new InvalidIdxFileException(
        header.role(),
        header.fileBytes(),
        "has extra data after its last item, at byte " + header.fileBytes());
  }

  private static boolean isGzip(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.read() == 0x1F && in.read() == 0x8B;
    }
  }
}
