package io.trainyard.node.http.security;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.ConnectionAbort;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.team.Admission;
import io.trainyard.node.team.Caller;
import io.trainyard.node.team.Permissions;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets a request reach its route if the caller has the {@link Permissions}, and ends the requests
 * of revoked tokens.
 */
public final class TeamGuard {
  /** So that one person cannot take all event streams of the master. */
  static final int MAX_OPEN_REQUESTS = 64;

  private static final String ADMISSION = "admission";

  private final Permissions permissions;
  private final RequestExecutor executor;

  /** The unfinished requests of people, with their names. */
  private final Map<RoutingContext, String> open = new ConcurrentHashMap<>();

  public TeamGuard(Permissions permissions, RequestExecutor executor) {
    this.permissions = permissions;
    this.executor = executor;
    permissions.people().onRevocation(this::endRevoked);
  }

  public static Admission admission(RoutingContext routing) {
    return routing.get(ADMISSION, Admission.OF_THE_HOST);
  }

  /** Event loop only. */
  public void handle(Route route, RoutingContext routing, Handler<RoutingContext> next) {
    Caller caller =
        AccessFilter.caller(routing)
            .filter(known -> permissions.concerns(route, known))
            .orElse(null);
    if (caller == null) {
      next.handle(routing);
      return;
    }
    track(caller, routing);
    Supplier<Admission> admit =
        () -> permissions.admit(route, caller, routing.pathParams(), routing.queryParams());
    if (Permissions.blocks(route)) {
      // The body must wait for the route's handler.
      routing.request().pause();
      executor
          .execute(routing.vertx().getOrCreateContext(), admit::get)
          .andThen(result -> routing.request().resume())
          .map(admission -> {
            proceed(admission, routing, next);
            return admission;
          })
          .onFailure(routing::fail);
    } else {
      proceed(admit.get(), routing, next);
    }
  }

  private static void proceed(
      Admission admission, RoutingContext routing, Handler<RoutingContext> next) {
    if (!routing.response().closed()) {
      next.handle(routing.put(ADMISSION, admission));
    }
  }

  private void track(Caller caller, RoutingContext routing) {
    if (caller.isHost()) {
      return;
    }
    if (open.values().stream().filter(caller.name()::equals).count() >= MAX_OPEN_REQUESTS) {
      throw new TrainyardException(
          ErrorCode.TOO_MANY_STREAMS,
          "A person can have " + MAX_OPEN_REQUESTS + " open requests and streams; close one.");
    }
    open.put(routing, caller.name());
    routing.addEndHandler(end -> open.remove(routing));
  }

  /**
   * A deletion that has arrived gets its answer, also that with which people revoke their own
   * token.
   */
  private void endRevoked() {
    for (RoutingContext routing : open.keySet()) {
      HttpServerRequest request = routing.request();
      if (!(request.method().equals(HttpMethod.DELETE) && request.isEnded())
          && PersonCheck.secretOf(request).flatMap(permissions.people()::withSecret).isEmpty()) {
        ConnectionAbort.abort(request.connection());
      }
    }
  }
}
