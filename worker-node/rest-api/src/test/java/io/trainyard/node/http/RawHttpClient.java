package io.trainyard.node.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;

/** Sends raw text to a server, including invalid HTTP. */
final class RawHttpClient implements AutoCloseable {
  /** Below the default keep-alive timeout, which would close any connection. */
  private static final int PATIENCE_MILLIS = 60_000;

  private final Socket socket;
  private final InputStream in;

  RawHttpClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(PATIENCE_MILLIS);
    in = new BufferedInputStream(socket.getInputStream(), 256 * 1024);
  }

  RawHttpClient send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    return this;
  }

  /** Reads until the server closes the connection. */
  String readAll() throws IOException {
    StringBuilder read = new StringBuilder();
    try {
      for (int b = in.read(); b >= 0; b = in.read()) {
        read.append((char) b);
      }
    } catch (SocketException reset) {
      read.append("(reset)");
    }
    return read.toString();
  }

  /** Reads until this text arrives. */
  String readUntil(String end) throws IOException {
    StringBuilder read = new StringBuilder();
    while (read.length() < end.length() || read.indexOf(end, read.length() - end.length()) < 0) {
      int b = in.read();
      if (b < 0) {
        throw new IOException("closed after: " + read);
      }
      read.append((char) b);
    }
    return read.toString();
  }

  /** Reads this number of bytes; throws if the server closes the connection first. */
  long skip(long bytes) {
    try {
      in.skipNBytes(bytes);
      return bytes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String call(int port, String text) throws IOException {
    try (RawHttpClient raw = new RawHttpClient(port)) {
      return raw.send(text).readAll();
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
