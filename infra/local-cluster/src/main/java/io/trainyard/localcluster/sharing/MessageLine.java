package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads and writes messages of one line of JSON, and leaves the bytes after them in the socket. */
final class MessageLine {
  private static final int LONGEST = 128 << 10;

  private MessageLine() {}

  static void write(Socket socket, Object message) throws IOException {
    socket.getOutputStream().write(of(message));
  }

  static byte[] of(Object message) {
    return (Json.text(message) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * @throws IOException if the connection ends, or the line is too long or no such message
   */
  static <T> T read(Socket socket, Class<T> type) throws IOException {
    return parse(line(socket), type);
  }

  static byte[] line(Socket socket) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next = socket.getInputStream().read();
    while (next != '\n') {
      if (next < 0) {
        throw new EOFException("the connection ended before a message was complete");
      }
      if (line.size() == LONGEST) {
        throw new IOException("the message is too long");
      }
      line.write(next);
      next = socket.getInputStream().read();
    }
    return line.toByteArray();
  }

  static <T> T parse(byte[] line, Class<T> type) throws IOException {
    @Nullable T message = Json.read(line, type);
    if (message == null) {
      throw new IOException("the message is null");
    }
    return message;
  }
}
