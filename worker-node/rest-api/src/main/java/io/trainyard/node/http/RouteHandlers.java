package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.RouteBodies;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.RequestBodyReader.AcceptedFiles;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

/** The handlers of this node's routes. One thread registers them at startup. */
public final class RouteHandlers {
  private final Map<Route, Handler<RoutingContext>> handlers = new EnumMap<>(Route.class);
  private final RequestBodyReader bodyReader;

  RouteHandlers(HttpLimits limits) {
    this.bodyReader = new RequestBodyReader(limits);
  }

  /**
   * Handles requests on an executor's thread and may block. Returns a {@link RouteResponse} or, for
   * a response with status 200, only its body.
   */
  @FunctionalInterface
  public interface BlockingHandler {
    Object handle(RouteRequest request) throws Exception;
  }

  public RouteHandlers onExecutor(Route route, RequestExecutor executor, BlockingHandler handler) {
    ResponseExecutor unlimited = (request, context, work) -> executor.execute(context, work);
    return onEventLoop(
        route,
        routing -> {
          Future<byte[]> body = readJson(routing).map(bytes -> checkUnexpectedBody(route, bytes));
          handle(route, routing, body, unlimited, handler);
        });
  }

  /** Handles a route whose response is 204 No Content. */
  public RouteHandlers withoutContent(
      Route route, RequestExecutor executor, Consumer<RouteRequest> action) {
    return onExecutor(
        route,
        executor,
        request -> {
          action.accept(request);
          return RouteResponse.noContent();
        });
  }

  public RouteHandlers onEventLoop(Route route, Handler<RoutingContext> handler) {
    if (handlers.put(route, handler) != null) {
      throw new IllegalStateException("two handlers for " + route);
    }
    return this;
  }

  Optional<Handler<RoutingContext>> handlerOf(Route route) {
    return Optional.ofNullable(handlers.get(route));
  }

  /** Handles a route on the executor, with a time limit that includes the wait for a thread. */
  public RouteHandlers onExecutor(
      Route route, RequestExecutor executor, Duration timeout, BlockingHandler handler) {
    return onExecutorWithFile(route, request -> executor, AcceptedFiles.NONE, timeout, handler);
  }

  /** Handles a route whose body may be a file instead of JSON. */
  public RouteHandlers onExecutorWithFile(
      Route route,
      Function<RouteRequest, RequestExecutor> executor,
      AcceptedFiles files,
      Duration timeout,
      BlockingHandler handler) {
    ResponseExecutor limited =
        (request, context, work) -> executor.apply(request).execute(context, timeout, work);
    return onEventLoop(
        route,
        routing -> handle(route, routing, bodyReader.read(routing, files), limited, handler));
  }

  @FunctionalInterface
  private interface ResponseExecutor {
    Future<SerializedResponse> execute(
        RouteRequest request, Context context, Callable<SerializedResponse> work);
  }

  private static void handle(
      Route route,
      RoutingContext routing,
      Future<byte[]> body,
      ResponseExecutor executor,
      BlockingHandler handler) {
    Context context = routing.vertx().getOrCreateContext();
    body.map(bytes -> RouteRequest.of(route, routing, bytes))
        .compose(request -> executor.execute(request, context, () -> answer(handler, request)))
        .onSuccess(response -> response.sendTo(routing.response()))
        .onFailure(routing::fail);
  }

  /** The event is recorded here, because the client may be gone before the response is sent. */
  private static SerializedResponse answer(BlockingHandler handler, RouteRequest request)
      throws Exception {
    Object answer = handler.handle(request);
    request.admission().done().run();
    return SerializedResponse.of(answer, request.options());
  }

  private static byte[] checkUnexpectedBody(Route route, byte[] body) {
    boolean empty = new String(body, StandardCharsets.UTF_8).isBlank();
    if (RouteBodies.request(route).isPresent() || empty) {
      return empty ? new byte[0] : body;
    }
    if (new String(body, StandardCharsets.UTF_8).replaceAll("\\s", "").equals("{}")) {
      return new byte[0];
    }
    throw new TrainyardException(ErrorCode.INVALID_REQUEST, "This route takes no body.");
  }

  /** Reads a JSON body into memory. Must be called before the request's handler returns. */
  public Future<byte[]> readJson(RoutingContext routing) {
    return bodyReader.read(routing, AcceptedFiles.NONE);
  }

  public static void send(RoutingContext routing, RouteResponse response) {
    SerializedResponse.of(response, ResponseOptions.of(routing)).sendTo(routing.response());
  }
}
