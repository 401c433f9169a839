package io.trainyard.store.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A port that refuses connections. It stays bound, so that no other program can answer there. */
public final class ClosedPort {
  private static final Socket BOUND = bind();

  public static final String ADDRESS = "127.0.0.1:" + BOUND.getLocalPort();

  private ClosedPort() {}

  private static Socket bind() {
    try {
      Socket socket = new Socket();
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
