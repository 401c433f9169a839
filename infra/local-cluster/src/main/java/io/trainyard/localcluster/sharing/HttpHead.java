package io.trainyard.localcluster.sharing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first line and the headers of an HTTP request or response.
 *
 * @param text one character for each byte, including the empty line at the end
 */
record HttpHead(String text) {
  private static final int LONGEST = 32 << 10;

  /** Reads the rest of a head, and leaves the bytes after it in the socket. */
  static HttpHead read(byte[] firstLine, Socket socket) throws IOException {
    StringBuilder text = new StringBuilder(new String(firstLine, ISO_8859_1)).append('\n');
    String line;
    do {
      line = new String(MessageLine.line(socket), ISO_8859_1);
      if (text.append(line).append('\n').length() > LONGEST) {
        throw new IOException("the head is too long");
      }
    } while (!line.isBlank());
    return new HttpHead(text.toString());
  }

  /** Ignores a value with control characters, so that it can be copied into another head. */
  Optional<String> header(String name) {
    Matcher header = Pattern.compile("(?i)\n" + name + ":([ -~]*)\r?\n").matcher(text);
    return header.find() ? Optional.of(header.group(1).strip()) : Optional.empty();
  }
}
