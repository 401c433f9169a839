package io.trainyard.system.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.ConnectionSpec;
import okhttp3.EventListener;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Sends one request, with a time limit for the start of the response. After a failure, it tells
 * whether the server may have received the request. Blocking; an interrupt ends the wait.
 */
public final class HttpAttempt extends EventListener {
  private final OkHttpClient client;
  private CompletableFuture<Void> handshake = new CompletableFuture<>();
  private boolean connected;
  private volatile boolean timedOut;

  public HttpAttempt(OkHttpClient client) {
    this.client = client;
  }

  /**
   * Starts a client that follows no redirects and has no time limit for reading a body.
   *
   * @param tls false saves the time for loading TLS and all certificates
   * @param connectTimeout applies to the connection, and again to the TLS handshake
   */
  public static OkHttpClient.Builder newClient(boolean tls, Duration connectTimeout) {
    return new OkHttpClient.Builder()
        .connectionSpecs(
            tls
                ? List.of(ConnectionSpec.MODERN_TLS, ConnectionSpec.CLEARTEXT)
                : List.of(ConnectionSpec.CLEARTEXT))
        .protocols(List.of(Protocol.HTTP_1_1))
        .socketFactory(new InterruptibleSockets())
        // Connects on the caller's thread, where an interrupt arrives as an IOException.
        .fastFallback(false)
        .followRedirects(false)
        .connectTimeout(connectTimeout)
        .readTimeout(Duration.ZERO)
        .writeTimeout(Duration.ZERO);
  }

  /**
   * Returns a response with any status. The caller closes it.
   *
   * @throws SocketTimeoutException if a time limit has passed
   */
  public Response send(Request.Builder request, Duration timeout) throws IOException {
    // A compressed response would have no length, and other positions than the file.
    request.header("Accept-Encoding", "identity");
    Call call = client.newBuilder().eventListener(this).build().newCall(request.build());
    CompletableFuture<Void> answer = cancelUnlessDone(call, timeout.toMillis());
    try {
      return call.execute();
    } catch (IOException e) {
      if (timedOut) {
        throw (IOException) new SocketTimeoutException("the time limit passed").initCause(e);
      }
      throw e;
    } finally {
      answer.complete(null);
      handshake.complete(null);
    }
  }

  /** Whether the last try got a connection, so that the server may have received the request. */
  public boolean wasConnected() {
    return connected;
  }

  @Override
  public void connectStart(Call call, InetSocketAddress address, Proxy proxy) {
    connected = false;
    handshake.complete(null);
  }

  @Override
  public void secureConnectStart(Call call) {
    handshake = cancelUnlessDone(call, client.connectTimeoutMillis());
  }

  @Override
  public void connectionAcquired(Call call, Connection connection) {
    connected = true;
    handshake.complete(null);
  }

  private CompletableFuture<Void> cancelUnlessDone(Call call, long millis) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    var _ =
        done.orTimeout(millis, TimeUnit.MILLISECONDS)
            .exceptionally(late -> {
              timedOut = true;
              call.cancel();
              return null;
            });
    return done;
  }
}
