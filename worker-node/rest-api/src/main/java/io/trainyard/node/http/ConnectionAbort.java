package io.trainyard.node.http;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes connections immediately. Thread-safe. */
public final class ConnectionAbort {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionAbort.class);

  private ConnectionAbort() {}

  /**
   * Closes the connection without sending pending data. Vert.x' own close sends it first and
   * therefore never ends if the client has stopped reading.
   */
  public static void abort(HttpConnection connection) {
    abort(connection, connection::close);
  }

  public static void abort(NetSocket socket) {
    abort(socket, socket::close);
  }

  private static void abort(Object connection, Runnable close) {
    if (connection instanceof ConnectionBase base) {
      base.channelHandlerContext()
          .close()
          .addListener(closed ->
              LOG.atTrace().addKeyValue("done", closed.isSuccess()).log("Connection closed"));
    } else {
      close.run();
    }
  }
}
