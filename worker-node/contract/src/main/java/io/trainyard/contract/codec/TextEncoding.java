package io.trainyard.contract.codec;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mozilla.universalchardet.UnicodeBOMInputStream;
import org.mozilla.universalchardet.UniversalDetector;

/** Turns the bytes of users' files into text. The library juniversalchardet finds the encoding. */
public record TextEncoding(Charset charset) {
  public static final TextEncoding UTF_8 = new TextEncoding(StandardCharsets.UTF_8);

  /** Applies if the library has no answer. It can decode almost any bytes. */
  public static final TextEncoding WINDOWS_1252 = new TextEncoding(Charset.forName("windows-1252"));

  /** Starts a file that Trainyard writes and reads again, so that its encoding is certain. */
  public static final String BYTE_ORDER_MARK = "\uFEFF";

  private static final int LONGEST_MARK_BYTES = 4;

  /** The encoding that a user has named, if any. Throws INVALID_REQUEST if it is unknown. */
  public static @Nullable TextEncoding named(@Nullable String name) {
    try {
      return name == null ? null : new TextEncoding(Charset.forName(name));
    } catch (IllegalArgumentException unknown) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "encoding",
          "encoding must be a name such as UTF-8, UTF-16LE, windows-1252 or Shift_JIS.");
    }
  }

  /**
   * Finds the encoding of a text. It may read the whole stream, and does not close it.
   *
   * @param named the user's choice, which only a byte order mark overrides
   */
  public static TextEncoding of(InputStream text, @Nullable TextEncoding named) throws IOException {
    String found =
        named == null
            ? UniversalDetector.detectCharset(text)
            : UniversalDetector.detectCharsetFromBOM(text.readNBytes(LONGEST_MARK_BYTES));
    return found != null && Charset.isSupported(found)
        ? new TextEncoding(Charset.forName(found))
        : Objects.requireNonNullElse(named, WINDOWS_1252);
  }

  public static TextEncoding of(byte[] text, @Nullable TextEncoding named) {
    try {
      return of(new ByteArrayInputStream(text), named);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Decodes a text in the named encoding, or else in the detected one. */
  public static String text(byte[] bytes, @Nullable TextEncoding named) {
    return of(bytes, named).decode(bytes);
  }

  /** Whether it is a code page. These are hard to tell apart, so users should check the result. */
  public boolean isCodePage() {
    return !charset.name().startsWith("UTF-") && !charset.equals(StandardCharsets.US_ASCII);
  }

  /** Reads the text behind the byte order mark. */
  public Reader reader(InputStream text) throws IOException {
    return new InputStreamReader(new UnicodeBOMInputStream(text), charset);
  }

  /** Returns the text behind the byte order mark. */
  public String decode(byte[] bytes) {
    String text = new String(bytes, charset);
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }
}
