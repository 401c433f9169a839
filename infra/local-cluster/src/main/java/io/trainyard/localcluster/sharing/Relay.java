package io.trainyard.localcluster.sharing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the bytes of two connections to each other, in both directions. */
public final class Relay {
  private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
  private static final int BUFFER = 16 << 10;

  private Relay() {}

  /**
   * Returns when both connections are closed. Uses one thread of the executor.
   *
   * @param heard called whenever bytes arrive from the other computer
   * @param ended called when the local side has sent everything
   */
  static void run(Socket remote, Socket local, Executor threads, Runnable heard, Runnable ended) {
    CompletableFuture<Void> back =
        CompletableFuture.runAsync(() -> copyOrClose(local, remote, () -> {}), threads)
            .thenRun(ended);
    copyOrClose(remote, local, heard);
    back.join();
    close(remote);
    close(local);
  }

  /** Reads {@code host:port}. */
  static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  /** After a failure, the other direction must end, too. */
  private static void copyOrClose(Socket from, Socket to, Runnable heard) {
    boolean complete = false;
    try {
      copy(from, to, heard);
      complete = true;
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("a forwarded connection ended");
    } finally {
      if (!complete) {
        abort(from);
        abort(to);
      }
    }
  }

  private static void copy(Socket from, Socket to, Runnable heard) throws IOException {
    InputStream in = from.getInputStream();
    OutputStream out = to.getOutputStream();
    byte[] buffer = new byte[BUFFER];
    int length = in.read(buffer);
    while (length >= 0) {
      heard.run();
      out.write(buffer, 0, length);
      length = in.read(buffer);
    }
    to.shutdownOutput();
  }

  /** Closes a connection at once, even while another thread waits to write to it. */
  static void abort(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("a connection is closed already");
    }
    close(socket);
  }

  public static void close(@Nullable Socket socket) {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("a connection could not be closed");
    }
  }
}
