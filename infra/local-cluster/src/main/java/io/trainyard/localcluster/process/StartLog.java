package io.trainyard.localcluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What one start of a process has logged. The file also has the lines of earlier starts, whose
 * errors may have been mended since.
 *
 * @param offset the size of the file before this start
 */
public record StartLog(Path path, long offset) {
  private static final int MAX_READ_BYTES = 64 << 10;
  private static final Pattern ERROR = Pattern.compile("\\b(ERROR|FATAL)\\b|^(Exception|Error)\\b");

  /** The JVM prints these at every start, before the program can say anything. */
  private static final Pattern JVM_NOTICE = Pattern.compile("^(WARNING: |(NOTE: )?Picked up )");

  /** Marks the current end of the log, for a process that is about to start. */
  public static StartLog fromNowOn(Path path) {
    return new StartLog(path, path.toFile().length());
  }

  /** The lines from the first error on, which is usually the cause, or else the last lines. */
  public List<String> excerpt(int lines) throws IOException {
    List<String> tail = tail();
    List<String> fromError =
        tail.stream().dropWhile(ERROR.asPredicate().negate()).limit(lines).toList();
    return fromError.isEmpty()
        ? tail.subList(Math.max(0, tail.size() - lines), tail.size())
        : fromError;
  }

  private List<String> tail() throws IOException {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      long end = file.length();
      // A file that has shrunk was rotated, so all of it is new.
      long from = Math.max(end < offset ? 0 : offset, end - MAX_READ_BYTES);
      byte[] bytes = new byte[(int) (end - from)];
      file.seek(from);
      file.readFully(bytes);
      return new String(bytes, UTF_8).lines().dropWhile(JVM_NOTICE.asPredicate()).toList();
    }
  }
}
