package io.trainyard.node.http;

import io.vertx.core.http.HttpServerRequest;

/** Handles the parts of HTTP/1.1 that concern the transfer of request bodies. Event loop only. */
public final class Http1RequestBody {
  private static final long LINGER_MILLIS = 3_000;
  private static final String CONTINUE = "100-continue";

  private Http1RequestBody() {}

  /** Returns the declared length of the body: -1 without one, {@code Long.MAX_VALUE} if invalid. */
  public static long contentLength(HttpServerRequest request) {
    String declared = request.getHeader("Content-Length");
    if (declared == null) {
      return -1;
    }
    return declared.matches("\\d{1,18}") ? Long.parseLong(declared) : Long.MAX_VALUE;
  }

  /** Answers a client that waits for permission before it sends its body. */
  public static void sendContinue(HttpServerRequest request) {
    if (expectsContinue(request)) {
      request.response().writeContinue();
    }
  }

  /**
   * Reads and drops the rest of the body for up to 3 s while an error is sent. Closing at once
   * could lose the error, because the client is still sending.
   */
  static void discardBody(HttpServerRequest request, io.vertx.core.Vertx vertx) {
    if (request.isEnded()) {
      return;
    }
    if (expectsContinue(request)) {
      request.response().putHeader("Connection", "close");
    }
    long timer = vertx.setTimer(LINGER_MILLIS, id -> ConnectionAbort.abort(request.connection()));
    request.exceptionHandler(gone -> vertx.cancelTimer(timer));
    request.endHandler(end -> vertx.cancelTimer(timer));
    request.handler(part -> {});
    request.resume();
  }

  private static boolean expectsContinue(HttpServerRequest request) {
    return CONTINUE.equalsIgnoreCase(request.getHeader("Expect"));
  }
}
