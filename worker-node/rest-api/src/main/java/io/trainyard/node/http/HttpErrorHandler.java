package io.trainyard.node.http;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Converts all failures to error responses (application/problem+json). Event loop only. */
public record HttpErrorHandler(ServedRoutes servedRoutes) {
  private static final Logger LOG = LoggerFactory.getLogger(HttpErrorHandler.class);
  private static final List<Integer> ROUTER_STATUSES = List.of(400, 404, 405, 406, 413, 415, 500);

  void install(Router router) {
    for (int status : ROUTER_STATUSES) {
      router.errorHandler(status, this::handle);
    }
  }

  public void handle(RoutingContext context) {
    Throwable failure = context.failure();
    // It can also be the cause of the failure of a service that wrote the response.
    ClientDisconnectedException disconnected = causeOf(failure, ClientDisconnectedException.class);
    if (disconnected != null) {
      LOG.atInfo().addKeyValue("reason", disconnected.getMessage()).log("Response was broken off");
      ConnectionAbort.abort(context.request().connection());
      return;
    }
    if (failure != null && unwrapped(failure) instanceof HttpClosedException) {
      // The client has disconnected or got a response to HEAD, so there is nothing to send.
      return;
    }
    Problem problem =
        failure == null ? problemOfStatus(context) : toProblem(failure, context.statusCode());
    respond(context, problem);
  }

  /** Returns the failure, or the first of its causes, that has this type. */
  static <T extends Throwable> @Nullable T causeOf(@Nullable Throwable failure, Class<T> type) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return type.cast(cause);
      }
    }
    return null;
  }

  private void respond(RoutingContext context, Problem problem) {
    if (context.response().ended() || context.response().closed()) {
      return;
    }
    if (context.response().headWritten()) {
      // Part of a successful response was already sent; only closing the connection shows the
      // failure.
      ConnectionAbort.abort(context.request().connection());
      return;
    }
    RequestBodyReader.discardBody(context.request(), context.vertx());
    if (problem.code() == ErrorCode.TOO_MANY_STREAMS || problem.code() == ErrorCode.BUSY) {
      context.response().putHeader("Retry-After", "1");
    }
    context
        .response()
        .setStatusCode(problem.status())
        .putHeader("Content-Type", Problem.MEDIA_TYPE)
        .end(Buffer.buffer(Json.bytes(problem)));
  }

  private Problem problemOfStatus(RoutingContext context) {
    return switch (context.statusCode()) {
      case 404 ->
          Problem.of(ErrorCode.NOT_FOUND, "There is no such route; /docs lists all routes.");
      case 405 -> methodNotAllowed(context);
      case 413 -> Problem.of(ErrorCode.BODY_TOO_LARGE, "The body is too large.");
      case 415 -> Problem.of(ErrorCode.UNSUPPORTED_MEDIA_TYPE, "Send application/json.");
      case 500 -> internal(new IllegalStateException("failed without a reason"));
      default -> Problem.of(ErrorCode.INVALID_REQUEST, "The request cannot be understood.");
    };
  }

  private Problem methodNotAllowed(RoutingContext context) {
    String methods = String.join(", ", servedRoutes.methodsOf(context.normalizedPath()));
    context.response().putHeader("Allow", methods);
    return Problem.of(
        ErrorCode.METHOD_NOT_ALLOWED, "This route supports only these methods: " + methods + ".");
  }

  /**
   * Returns the problem that a client receives for a failure. Unexpected failures are logged, and
   * the client receives only the id of the log entry.
   */
  static Problem toProblem(Throwable failure, int status) {
    Throwable cause = unwrapped(failure);
    if (cause instanceof TrainyardException ours) {
      logFailure(ours);
      return ours.problem();
    }
    if (status == 400) {
      return Problem.of(ErrorCode.INVALID_REQUEST, "The request cannot be understood.");
    }
    return internal(cause);
  }

  private static Throwable unwrapped(Throwable failure) {
    @Nullable Throwable cause = failure.getCause();
    boolean wrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    return wrapper && cause != null ? cause : failure;
  }

  private static Problem internal(Throwable failure) {
    String id = UUID.randomUUID().toString().substring(0, 8);
    LOG.atError().addKeyValue("errorId", id).setCause(failure).log("Request failed unexpectedly");
    return Problem.of(ErrorCode.INTERNAL, "See errorId " + id + " in the node's log for details.");
  }

  /** Logs without a stack trace, because overload and outages cause many failures. */
  private static void logFailure(TrainyardException failure) {
    Level level =
        switch (failure.code()) {
          case BUSY, TOO_MANY_STREAMS -> Level.DEBUG;
          default -> failure.code().type() == ErrorType.USER ? Level.DEBUG : Level.WARN;
        };
    LOG.atLevel(level)
        .addKeyValue("code", failure.code())
        .addKeyValue("cause", failure.getCause())
        .log(failure.getMessage());
  }
}
