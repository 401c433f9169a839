package io.trainyard.node.http.route;

import io.trainyard.node.http.ClientDisconnectedException;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.upload.RequestFolders;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes a response from a blocking thread. It keeps at most 8 buffers in flight, so the writer
 * waits for a slow client; it fails if the client stops reading. For one writing thread.
 */
final class ResponseOutputStream extends OutputStream {
  private static final int NOT_MODIFIED = 304;
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final int MAX_PENDING_BUFFERS = 8;

  private final Context context;
  private final HttpServerResponse response;
  private final boolean headersOnly;
  private final Duration writeTimeout;
  private final Semaphore freeBuffers = new Semaphore(MAX_PENDING_BUFFERS);
  private final AtomicReference<@Nullable Throwable> writeFailure = new AtomicReference<>();
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int filled;
  private @Nullable Runnable firstByteAction;

  private ResponseOutputStream(Context context, HttpServerRequest request, Duration writeTimeout) {
    this.context = context;
    this.response = request.response();
    this.headersOnly = request.method().equals(HttpMethod.HEAD);
    this.writeTimeout = writeTimeout;
  }

  /** Writes the answer on an executor's thread; returns false if the client has it already. */
  interface Content {
    boolean writeTo(ResponseOutputStream out, HttpServerResponse response) throws IOException;
  }

  /**
   * Sends an answer while it is written. The headers go with the first bytes, so that an earlier
   * failure can still become an error response. Event loop only.
   */
  static void stream(
      RoutingContext routing, RequestExecutor executor, HttpLimits limits, Content content) {
    Context context = routing.vertx().getOrCreateContext();
    HttpServerResponse response = routing.response();
    ResponseOutputStream out =
        new ResponseOutputStream(context, routing.request(), limits.bodyTimeout());
    Callable<Boolean> writing =
        () -> {
          boolean changed = content.writeTo(out, response);
          out.flush();
          return changed;
        };
    executor
        .execute(context, writing)
        .onSuccess(changed -> (changed ? response : response.setStatusCode(NOT_MODIFIED)).end())
        .onFailure(routing::fail);
  }

  interface StoredFile {
    void copyTo(OutputStream out) throws IOException;
  }

  /** Sends a stored file of known length. Event loop only. */
  static void sendFile(
      RoutingContext routing, RequestFolders folders, long bytes, StoredFile file) {
    stream(
        routing,
        folders.executor(),
        folders.limits(),
        (out, response) -> {
          out.beforeFirstByte(() ->
              response
                  .putHeader("Content-Type", "application/octet-stream")
                  .putHeader("Content-Length", Long.toString(bytes)));
          file.copyTo(out);
          return true;
        });
  }

  /** Sets an action that runs on the context before the first bytes are sent. */
  void beforeFirstByte(Runnable action) {
    this.firstByteAction = action;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int done = 0;
    while (done < length) {
      int part = Math.min(length - done, BUFFER_BYTES - filled);
      System.arraycopy(bytes, offset + done, buffer, filled, part);
      filled += part;
      done += part;
      if (filled == BUFFER_BYTES) {
        send();
      }
    }
  }

  /** Sends the remaining bytes without waiting for their arrival. */
  @Override
  public void flush() throws IOException {
    if (filled > 0) {
      send();
    }
  }

  private void send() throws IOException {
    awaitFreeBuffer();
    Buffer bytes = Buffer.buffer(filled).appendBytes(buffer, 0, filled);
    filled = 0;
    Runnable first = firstByteAction;
    firstByteAction = null;
    context.runOnContext(now -> {
      if (first != null) {
        first.run();
      }
      if (!headersOnly) {
        response.write(bytes).onComplete(written -> sent(written.cause()));
      } else if (!response.ended()) {
        response.end();
      }
    });
    if (headersOnly) {
      // Stops the writer. The error handler ignores this exception.
      throw new HttpClosedException("A response to HEAD has no body.");
    }
  }

  private void sent(@Nullable Throwable failure) {
    if (failure != null) {
      writeFailure.compareAndSet(null, failure);
    }
    freeBuffers.release();
  }

  private void awaitFreeBuffer() throws IOException {
    try {
      if (!freeBuffers.tryAcquire(writeTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new ClientDisconnectedException(
            "The client read nothing for " + writeTimeout.toSeconds() + " s.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the client");
    }
    if (writeFailure.get() != null) {
      throw new ClientDisconnectedException("The client closed the connection.");
    }
  }
}
