package io.trainyard.localcluster.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A short answer of the master. Java's HTTP clients cannot use a given socket, which the gateway
 * must check before the request and relays after it.
 */
record HttpAnswer(int status, String body) {
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");

  /**
   * Sends a request, and leaves the connection open.
   *
   * @param headers whole lines
   */
  static HttpAnswer to(Socket socket, String method, String path, String headers, String json)
      throws IOException {
    String start = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers;
    write(socket, start + "Content-Type: application/json\r\n", json);
    HttpHead head = HttpHead.read(MessageLine.line(socket), socket);
    Matcher status = STATUS.matcher(head.text());
    String length = head.header("Content-Length").orElse("0");
    if (!status.lookingAt() || !length.matches("\\d{1,8}")) {
      throw new IOException("the answer is not one of a master");
    }
    byte[] body = socket.getInputStream().readNBytes(Integer.parseInt(length));
    return new HttpAnswer(Integer.parseInt(status.group(1)), new String(body, UTF_8));
  }

  /** Answers a request with a problem. */
  static void refuse(Socket socket, Problem problem) throws IOException {
    write(
        socket,
        "HTTP/1.1 %s %s\r\nConnection: close\r\nWWW-Authenticate: Bearer\r\nContent-Type: %s\r\n"
            .formatted(problem.status(), problem.title(), Problem.MEDIA_TYPE),
        Json.text(problem));
  }

  private static void write(Socket socket, String head, String body) throws IOException {
    String end = "Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n";
    socket.getOutputStream().write((head + end + body).getBytes(UTF_8));
  }

  /** Throws a {@link TrainyardException} if the master has refused. */
  <T> T as(Class<T> type) throws IOException {
    if (status >= 300) {
      throw new TrainyardException(Json.read(body.getBytes(UTF_8), Problem.class), null);
    }
    return Json.read(body.getBytes(UTF_8), type);
  }
}
