package io.trainyard.data.table.file;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.charset.CodePages;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a text file.
 *
 * @param markBytes length of the byte order mark at the start of the file
 * @param doubt a sentence about what is wrong or uncertain; null if nothing is
 */
record TextEncoding(Charset charset, int markBytes, @Nullable String doubt) {
  private static final int BUFFER = 1 << 16;

  /** In UTF-16, ASCII has a zero in one half of each character, and none in the other. */
  private static final double MANY_ZEROS = 0.3;

  private static final double FEW_ZEROS = 0.1;
  private static final double ZEROS_OF_BINARY = 0.01;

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
  static Optional<TextEncoding> find(String name, IOSupplier<InputStream> file) throws IOException {
    byte[] head;
    try (InputStream in = file.get()) {
      head = in.readNBytes(BUFFER);
    }
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      byte[] mark = "\uFEFF".getBytes(charset);
      if (Arrays.equals(head, 0, Math.min(head.length, mark.length), mark, 0, mark.length)) {
        return Optional.of(new TextEncoding(charset, mark.length, null));
      }
    }
    double even = zeroShare(head, 0);
    double odd = zeroShare(head, 1);
    if (Math.max(even, odd) > MANY_ZEROS && Math.min(even, odd) < FEW_ZEROS) {
      return Optional.of(new TextEncoding(odd > even ? UTF_16LE : UTF_16BE, 0, null));
    }
    if (even + odd > ZEROS_OF_BINARY) {
      return Optional.empty();
    }
    Utf8Sequences sequences = Utf8Sequences.count(file);
    if (sequences.broken == 0) {
      return Optional.of(new TextEncoding(UTF_8, 0, null));
    }
    String codePage = CodePages.find(file, sequences.firstLetter);
    Charset charset = Charset.forName(codePage);
    return Optional.of(
        charset.equals(UTF_8)
            ? new TextEncoding(charset, 0, ImportNote.DAMAGED_LETTERS.sentence(name))
            : new TextEncoding(charset, 0, ImportNote.OTHER_ENCODING.sentence(name, codePage)));
  }

  /** Reads the text behind the byte order mark. */
  Reader open(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    in.skipNBytes(markBytes);
    return new InputStreamReader(in, charset);
  }

  String decode(byte[] start) {
    return new String(start, markBytes, start.length - markBytes, charset);
  }

  /** Returns the fraction of zeros among every other byte. */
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

    static Utf8Sequences count(IOSupplier<InputStream> file) throws IOException {
      Utf8Sequences sequences = new Utf8Sequences();
      byte[] buffer = new byte[BUFFER];
      long before = 0;
      try (InputStream in = file.get()) {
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
