package io.trainyard.node.http;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the body of a request: JSON or, for some routes, a file. Limits its size, its media type
 * and the time it may take to arrive. Event loop only.
 */
public record RequestBodyReader(HttpLimits limits) {
  private static final String JSON = "application/json";
  private static final String CONTINUE = "100-continue";
  private static final long LINGER_MILLIS = 3_000;

  /**
   * The files that a route accepts in addition to JSON.
   *
   * @param mediaTypes in lower case
   */
  public record AcceptedFiles(Set<String> mediaTypes, int maxBytes) {
    static final AcceptedFiles NONE = new AcceptedFiles(Set.of(), 0);

    public AcceptedFiles {
      mediaTypes = Set.copyOf(mediaTypes);
    }
  }

  /** Reads the body, if any. Must be called before the request's handler returns. */
  Future<byte[]> read(RoutingContext context, AcceptedFiles acceptedFiles) {
    HttpServerRequest request = context.request();
    if (!hasBody(request)) {
      return Future.succeededFuture(new byte[0]);
    }
    String type = mediaType(request);
    boolean json = isJson(request);
    if (!json && !acceptedFiles.mediaTypes().contains(type)) {
      return Future.failedFuture(unsupportedMediaType(acceptedFiles));
    }
    int maxBytes = json ? limits.maxJsonBytes() : acceptedFiles.maxBytes();
    if (contentLength(request) > maxBytes) {
      return Future.failedFuture(tooLarge(json, maxBytes));
    }
    sendContinue(request);
    return collect(context, request, maxBytes, json);
  }

  public static boolean isJson(HttpServerRequest request) {
    return mediaType(request).equals(JSON) && isUtf8(request.getHeader("Content-Type"));
  }

  public static boolean isForm(HttpServerRequest request) {
    return mediaType(request).startsWith("multipart/form-data");
  }

  /** Returns the body's media type in lower case without parameters, or an empty text. */
  static String mediaType(HttpServerRequest request) {
    String type = request.getHeader("Content-Type");
    return type == null ? "" : type.toLowerCase(Locale.ROOT).split(";", 2)[0].strip();
  }

  private Future<byte[]> collect(
      RoutingContext context, HttpServerRequest request, int maxBytes, boolean json) {
    Promise<byte[]> promise = Promise.promise();
    Buffer collected = Buffer.buffer();
    long timer =
        context
            .vertx()
            .setTimer(limits.bodyTimeout().toMillis(), id -> promise.tryFail(timedOut()));
    request.handler(part -> {
      if (collected.length() + part.length() > maxBytes) {
        promise.tryFail(tooLarge(json, maxBytes));
      } else {
        collected.appendBuffer(part);
      }
    });
    request.endHandler(end -> promise.tryComplete(collected.getBytes()));
    request.exceptionHandler(promise::tryFail);
    return promise.future().onComplete(done -> context.vertx().cancelTimer(timer));
  }

  /** Returns whether a body follows. An empty one does not count, whatever its media type. */
  static boolean hasBody(HttpServerRequest request) {
    return contentLength(request) > 0 || request.getHeader("Transfer-Encoding") != null;
  }

  private static boolean isUtf8(String contentType) {
    String[] parts = contentType.toLowerCase(Locale.ROOT).split(";", 2);
    return parts.length == 1 || parts[1].replaceAll("[\\s\"]", "").equals("charset=utf-8");
  }

  private static TrainyardException unsupportedMediaType(AcceptedFiles acceptedFiles) {
    String others =
        acceptedFiles.mediaTypes().stream()
            .sorted()
            .map(type -> ", or " + type)
            .collect(Collectors.joining());
    return new TrainyardException(
        ErrorCode.UNSUPPORTED_MEDIA_TYPE,
        "Send the body with Content-Type: " + JSON + others + ".");
  }

  private static TrainyardException tooLarge(boolean json, int maxBytes) {
    return new TrainyardException(
        ErrorCode.BODY_TOO_LARGE,
        (json ? "A JSON body" : "A picture") + " can have at most " + maxBytes + " bytes.");
  }

  private TrainyardException timedOut() {
    return new TrainyardException(
        ErrorCode.INVALID_REQUEST,
        "The body did not arrive within " + limits.bodyTimeout().toSeconds() + " s.");
  }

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
  static void discardBody(HttpServerRequest request, Vertx vertx) {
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
