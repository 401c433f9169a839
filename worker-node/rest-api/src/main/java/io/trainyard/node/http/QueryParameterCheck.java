package io.trainyard.node.http;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.openapi.RouteDoc;
import io.trainyard.node.http.openapi.RouteDocs;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Rejects unknown and repeated query parameters, so that none is ignored silently. */
public final class QueryParameterCheck {
  /** Requests indented JSON. Every route that answers with JSON supports it. */
  public static final String PRETTY = "pretty";

  private QueryParameterCheck() {}

  /** Throws INVALID_REQUEST that names the first parameter that contradicts the documentation. */
  public static void check(Route route, MultiMap given) {
    if (given.isEmpty()) {
      return;
    }
    List<RouteDoc.Parameter> parameters = RouteDocs.of(route).query();
    for (RouteDoc.Parameter parameter : parameters) {
      if (!parameter.isList() && given.getAll(parameter.name()).size() > 1) {
        throw TrainyardException.ofField(
            INVALID_REQUEST, parameter.name(), "Give " + parameter.name() + " only once.");
      }
    }
    List<String> allowed = parameters.stream().map(RouteDoc.Parameter::name).toList();
    for (String name : given.names()) {
      if (!allowed.contains(name) && !name.equals(PRETTY)) {
        String shown = Words.printable(name);
        throw TrainyardException.ofField(
            INVALID_REQUEST,
            shown,
            "This route has no parameter \"" + shown + "\"; it has " + listed(allowed) + ".");
      }
    }
  }

  /** Returns whether a flag is true; throws INVALID_REQUEST if it is neither true nor false. */
  public static boolean isOn(RoutingContext routing, String name) {
    List<String> given = routing.queryParam(name);
    if (!List.of("true", "false").containsAll(given)) {
      throw TrainyardException.ofField(INVALID_REQUEST, name, name + " must be true or false.");
    }
    return given.contains("true");
  }

  private static String listed(List<String> allowed) {
    return allowed.isEmpty() ? "only " + PRETTY : String.join(", ", allowed) + " and " + PRETTY;
  }
}
