package io.trainyard.localcluster.sharing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;

/** Leads from a loopback address to the gateway, counts connections, and can hold new ones up. */
final class Cable implements AutoCloseable {
  private final ServerSocket front;
  private final List<Socket> accepted = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<Boolean> passage = CompletableFuture.completedFuture(true);

  Cable(String host, int port, int gatewayPort, ExecutorService threads) throws IOException {
    front = new ServerSocket(port, 128, InetAddress.getByName(host));
    var _ = threads.submit(() -> accept(gatewayPort, threads));
  }

  private boolean accept(int gatewayPort, ExecutorService threads) throws IOException {
    while (!front.isClosed()) {
      Socket socket = front.accept();
      accepted.add(socket);
      var _ = threads.submit(() -> pass(socket, gatewayPort, threads));
    }
    return true;
  }

  private boolean pass(Socket socket, int gatewayPort, ExecutorService threads) throws Exception {
    var _ = passage.get();
    Relay.run(
        socket,
        new Socket(InetAddress.getLoopbackAddress(), gatewayPort),
        threads,
        () -> {},
        () -> {});
    return true;
  }

  int port() {
    return front.getLocalPort();
  }

  int connections() {
    return accepted.size();
  }

  void hold() {
    passage = new CompletableFuture<>();
  }

  void release() {
    passage.complete(true);
  }

  @Override
  public void close() throws IOException {
    front.close();
    accepted.forEach(Relay::abort);
  }
}
