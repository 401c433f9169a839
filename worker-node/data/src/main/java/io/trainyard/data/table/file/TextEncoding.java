package io.trainyard.data.table.file;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.charset.CodePages;
import io.trainyard.data.charset.CodePages.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a text file.
 *
 * @param markBytes length of the byte order mark at the start of the file
 * @param doubt a sentence about what is wrong or uncertain; null if nothing is
 */
record TextEncoding(Charset charset, int markBytes, @Nullable String doubt) {
  private static final int BUFFER = 1 << 16;

  /**
   * Detects the encoding: by the byte order mark or, without one, UTF-16 by its zero bytes and
   * UTF-8 by its multi-byte sequences. What remains is in the code page that fits its letters.
   *
   * @param name name of the file for messages
   */
  static TextEncoding detect(String name, Path file) throws IOException {
    return find(name, () -> Files.newInputStream(file))
        .orElseThrow(() -> OtherFormat.refusal(name, "a binary file"));
  }

  /** Like {@link #detect}, but empty for a binary file. */
  static Optional<TextEncoding> find(String name, Bytes file) throws IOException {
    byte[] head;
    try (InputStream in = file.open()) {
      head = in.readNBytes(BUFFER);
    }
    if (startsWith(head, 0xEF, 0xBB, 0xBF)) {
      return Optional.of(new TextEncoding(StandardCharsets.UTF_8, 3, null));
    }
    if (startsWith(head, 0xFF, 0xFE)) {
      return Optional.of(new TextEncoding(StandardCharsets.UTF_16LE, 2, null));
    }
    if (startsWith(head, 0xFE, 0xFF)) {
      return Optional.of(new TextEncoding(StandardCharsets.UTF_16BE, 2, null));
    }
    if (zeroShare(head, 1) > 0.3 && zeroShare(head, 0) < 0.1) {
      return Optional.of(new TextEncoding(StandardCharsets.UTF_16LE, 0, null));
    }
    if (zeroShare(head, 0) > 0.3 && zeroShare(head, 1) < 0.1) {
      return Optional.of(new TextEncoding(StandardCharsets.UTF_16BE, 0, null));
    }
    if (zeroShare(head, 0) + zeroShare(head, 1) > 0.01) {
      return Optional.empty();
    }
    Utf8Sequences sequences = Utf8Sequences.count(file);
    if (sequences.broken == 0) {
      return Optional.of(new TextEncoding(StandardCharsets.UTF_8, 0, null));
    }
    String codePage = CodePages.find(file, sequences.firstLetter);
    Charset charset = Charset.forName(codePage);
    return Optional.of(
        charset.equals(StandardCharsets.UTF_8)
            ? new TextEncoding(charset, 0, ImportNote.DAMAGED_LETTERS.sentence(name))
            : new TextEncoding(charset, 0, ImportNote.OTHER_ENCODING.sentence(name, codePage)));
  }

  private static boolean startsWith(byte[] head, int... mark) {
    for (int i = 0; i < mark.length; i++) {
      if (i >= head.length || (head[i] & 0xFF) != mark[i]) {
        return false;
      }
    }
    return true;
  }

  /** The share of zeros among every other byte. */
  private static double zeroShare(byte[] head, int first) {
    int zeros = 0;
    for (int i = first; i < head.length; i += 2) {
      zeros += head[i] == 0 ? 1 : 0;
    }
    return zeros / (head.length / 2.0 + 1);
  }

  /** Counts the sequences of bytes that stand for one character. */
  private static final class Utf8Sequences {
    private long broken;
    private int missing;

    /** Where the first byte stands that is not ASCII. */
    private long firstLetter = -1;

    static Utf8Sequences count(Bytes file) throws IOException {
      Utf8Sequences sequences = new Utf8Sequences();
      byte[] buffer = new byte[BUFFER];
      long before = 0;
      try (InputStream in = file.open()) {
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
          for (int i = 0; i < read; i++) {
            if (buffer[i] < 0 || sequences.missing > 0) {
              sequences.firstLetter =
                  sequences.firstLetter < 0 ? before + i : sequences.firstLetter;
              sequences.add(buffer[i] & 0xFF);
            }
          }
          before += read;
        }
      }
      return sequences;
    }

    void add(int value) {
      boolean continuation = (value & 0xC0) == 0x80;
      if (missing > 0 && continuation) {
        missing--;
        return;
      }
      broken += missing > 0 ? 1 : 0;
      missing = value >= 0xF0 ? 3 : value >= 0xE0 ? 2 : value >= 0xC2 ? 1 : 0;
      if (continuation || value == 0xC0 || value == 0xC1 || value > 0xF4) {
        broken++;
        missing = 0;
      }
    }
  }
}
