package io.trainyard.data.table.file;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.heuristics.Shares;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The start of a file that is one text, in any encoding that tables can have.
 *
 * @param doubt a sentence about its encoding; null if that is certain
 */
public record TextFile(String text, @Nullable String doubt) {
  /** In every encoding, this many bytes are more than a slot holds. */
  public static final int READ_BYTES = 4 * TextColumn.MAX_BYTES;

  /** Control characters that no text has. */
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x07\\x0E-\\x19]");

  /**
   * Reads the start of a file; empty if it is a picture or another binary file.
   *
   * @param name name of the file for messages
   * @param named the encoding that the user has named, if any
   */
  public static Optional<TextFile> read(String name, InputStream in, @Nullable TextEncoding named)
      throws IOException {
    byte[] start = in.readNBytes(READ_BYTES);
    TextEncoding encoding = TextEncoding.of(start, named);
    String text = encoding.decode(start);
    return OtherFormat.isBinary(start) || isBinary(text)
        ? Optional.empty()
        : Optional.of(new TextFile(text, note(name, encoding).orElse(null)));
  }

  static boolean isBinary(String decoded) {
    return Shares.exceeds(BINARY.matcher(decoded).results().count(), decoded.length(), 2);
  }

  /** Tells the user in which code page a file was read. */
  static Optional<String> note(String name, TextEncoding encoding) {
    return encoding.isCodePage()
        ? Optional.of(ImportNote.READ_IN_ENCODING.sentence(name, encoding.charset().name()))
        : Optional.empty();
  }
}
