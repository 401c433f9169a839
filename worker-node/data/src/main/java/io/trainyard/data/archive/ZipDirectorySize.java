package io.trainyard.data.archive;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Finds out how large a zip's directory is without reading it. {@link java.util.zip.ZipFile} reads
 * the whole directory into memory, and an untrusted file can claim any size.
 */
public final class ZipDirectorySize {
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
      return IntStream.rangeClosed(0, tail - END_BYTES)
          .filter(at -> isEnd(end, at))
          .mapToLong(at -> little(end, at + DIRECTORY_SIZE_AT))
          .max();
    }
  }

  private static boolean isEnd(byte[] bytes, int at) {
    return bytes[at] == 'P' && bytes[at + 1] == 'K' && bytes[at + 2] == 5 && bytes[at + 3] == 6;
  }

  private static long little(byte[] bytes, int at) {
    return (bytes[at] & 0xFFL)
        | (bytes[at + 1] & 0xFFL) << 8
        | (bytes[at + 2] & 0xFFL) << 16
        | (bytes[at + 3] & 0xFFL) << 24;
  }
}
