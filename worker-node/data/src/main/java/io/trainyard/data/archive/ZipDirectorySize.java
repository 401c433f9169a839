package io.trainyard.data.archive;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Finds out how large a zip's directory is without reading it. {@link java.util.zip.ZipFile} reads
 * the whole directory into memory, and an untrusted file can claim any size.
 */
public final class ZipDirectorySize {
  private static final int END_SIGNATURE = 0x06054B50;
  private static final int END_BYTES = 22;
  private static final int MAX_COMMENT_BYTES = 0xFFFF;
  private static final int DIRECTORY_SIZE_AT = 12;

  private ZipDirectorySize() {}

  /**
   * Returns the directory's size in bytes, 0xFFFFFFFF if it does not fit into four bytes, or empty
   * if the file has no zip end record, because it is not a zip or is incomplete. A comment may
   * contain a second end record, and readers differ in which one they use, so the largest size
   * counts.
   */
  public static OptionalLong of(Path zip) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(zip.toFile(), "r")) {
      int tail = (int) Math.min(in.length(), END_BYTES + MAX_COMMENT_BYTES);
      byte[] end = new byte[tail];
      in.seek(in.length() - tail);
      in.readFully(end);
      ByteBuffer bytes = ByteBuffer.wrap(end).order(ByteOrder.LITTLE_ENDIAN);
      return IntStream.rangeClosed(0, tail - END_BYTES)
          .filter(at -> bytes.getInt(at) == END_SIGNATURE)
          .mapToLong(at -> Integer.toUnsignedLong(bytes.getInt(at + DIRECTORY_SIZE_AT)))
          .max();
    }
  }
}
