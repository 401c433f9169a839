package io.trainyard.localcluster.sharing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first line and the headers of an HTTP message. Java's HTTP clients cannot use a given socket,
 * which the gateway must check before a request and relays after it.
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

  /**
   * Sends a request to a master, and returns the body of its answer. The connection stays open.
   *
   * @throws TrainyardException if the master refuses
   */
  static byte[] exchange(Socket socket, String request, String headers, String json)
      throws IOException {
    write(socket, request + " HTTP/1.1\r\nHost: localhost\r\n" + headers, "application/json", json);
    HttpHead head = read(MessageLine.line(socket), socket);
    int length = head.header("Content-Length").map(Integer::parseInt).orElse(0);
    byte[] body = socket.getInputStream().readNBytes(length);
    if (!head.text.startsWith("HTTP/1.1 2")) {
      throw new TrainyardException(MessageLine.parse(body, Problem.class), null);
    }
    return body;
  }

  static void refuse(Socket socket, Problem problem) throws IOException {

    write(
        socket,
        "HTTP/1.1 %s %s\r\nConnection: close\r\nWWW-Authenticate: Bearer"
            .formatted(problem.status(), problem.title()),
        Problem.MEDIA_TYPE,
        Json.text(problem));
  }

  private static void write(Socket socket, String head, String type, String body)
      throws IOException {
    String end = "\r\nContent-Type: " + type + "\r\nContent-Length: " + body.getBytes(UTF_8).length;
    socket.getOutputStream().write((head + end + "\r\n\r\n" + body).getBytes(UTF_8));
  }
}
