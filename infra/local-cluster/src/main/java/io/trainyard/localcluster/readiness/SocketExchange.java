package io.trainyard.localcluster.readiness;

import io.trainyard.contract.port.PortOwners;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A short exchange of messages over a new socket. */
@FunctionalInterface
interface SocketExchange {
  int LIMIT_MILLIS = 2000;

  boolean run(DataInputStream in, DataOutputStream out) throws IOException;

  /**
   * False if nothing or another user's program listens, the answer is wrong, or it takes too long.
   */
  static boolean succeeds(String host, int port, SocketExchange exchange) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.connect(new InetSocketAddress(host, port), LIMIT_MILLIS);
      if (!PortOwners.ofThisComputer().isOwnPeer(socket)) {
        return false;
      }
      return exchange.run(
          new DataInputStream(socket.getInputStream()),
          new DataOutputStream(socket.getOutputStream()));
    } catch (IOException e) {
      return false;
    }
  }
}
