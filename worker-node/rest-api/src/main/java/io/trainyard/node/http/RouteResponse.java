package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.StoreAnswer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response of a route.
 *
 * @param body a {@link Text}, or an object to serialize as JSON; null for an empty response
 */
public record RouteResponse(int status, @Nullable Object body, Map<String, String> headers) {
  private static final int OK = 200;
  private static final int CREATED = 201;
  private static final int ACCEPTED = 202;
  private static final int NO_CONTENT = 204;

  public RouteResponse {
    headers = Map.copyOf(headers);
  }

  public static RouteResponse ok(Object body) {
    return new RouteResponse(OK, body, Map.of());
  }

  public static RouteResponse of(int status, Object body) {
    return new RouteResponse(status, body, Map.of());
  }

  public static RouteResponse created(Object body) {
    return of(CREATED, body);
  }

  public static RouteResponse accepted(Object body) {
    return of(ACCEPTED, body);
  }

  /** Returns the response for a dataset that has been stored, or was there already. */
  public static RouteResponse stored(StoreAnswer dataset) {
    return of(dataset.status().equals("stored") ? CREATED : OK, dataset)
        .withLocation(Route.DATASET.with(dataset.id()));
  }

  public record Text(String mediaType, String content) {}

  /** Returns a file that a browser saves under this name, which must need no escaping. */
  public static RouteResponse attachment(String name, Text file) {
    return new RouteResponse(
        OK, file, Map.of("Content-Disposition", "attachment; filename=\"" + name + "\""));
  }

  public static RouteResponse noContent() {
    return new RouteResponse(NO_CONTENT, null, Map.of());
  }

  public RouteResponse withLocation(String location) {
    return new RouteResponse(status, body, Map.of("Location", location));
  }
}
