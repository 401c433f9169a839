package io.trainyard.acceptance;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A program that tries to listen on ports, given as {@code host:port}, until its input ends. Writes
 * {@code ready}, then {@code taken} and the port when it succeeds, {@code connection} for each
 * connection that it gets there, and {@code received} if one sends anything.
 */
final class PortTaker {
  private PortTaker() {}

  public static void main(String[] args) throws IOException {
    // One thread for each port, because a taken port keeps its thread.
    ScheduledExecutorService threads = Executors.newScheduledThreadPool(args.length);
    for (String port : args) {
      int colon = port.lastIndexOf(':');
      InetSocketAddress address =
          new InetSocketAddress(
              port.substring(0, colon), Integer.parseInt(port.substring(colon + 1)));
      var _ =
          threads.scheduleWithFixedDelay(() -> take(port, address), 0, 50, TimeUnit.MILLISECONDS);
    }
    System.out.println("ready");
    while (System.in.read() >= 0) {
      // Only the end counts.
    }
    System.exit(0);
  }

  private static void take(String port, InetSocketAddress address) {
    for (int options = 0; options < 4; options++) {
      boolean reuseAddress = (options & 1) != 0;
      boolean reusePort = (options & 2) != 0;
      try (SocketChannel all = SocketChannel.open()) {
        all.setOption(StandardSocketOptions.SO_REUSEADDR, reuseAddress)
            .setOption(StandardSocketOptions.SO_REUSEPORT, reusePort)
            .bind(new InetSocketAddress("0.0.0.0", address.getPort()));
        System.out.println("taken " + port);
      } catch (IOException e) {
        // The port is in use.
      }
      try (ServerSocketChannel server = ServerSocketChannel.open()) {
        server
            .setOption(StandardSocketOptions.SO_REUSEADDR, reuseAddress)
            .setOption(StandardSocketOptions.SO_REUSEPORT, reusePort)
            .bind(address);
        System.out.println("taken " + port);
        receive(port, server);
      } catch (IOException e) {
        // The port is in use.
      }
    }
  }

  private static void receive(String port, ServerSocketChannel server) throws IOException {
    while (true) {
      try (SocketChannel client = server.accept()) {
        System.out.println("connection " + port);
        if (client.read(ByteBuffer.allocate(4096)) > 0) {
          System.out.println("received " + port);
        }
      } catch (java.net.SocketException e) {
        System.out.println("closed " + port);
      }
    }
  }
}
