package io.trainyard.client.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.team.Person;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that can be sent to any node. Immutable.
 *
 * @param target path and query
 * @param timeout time limit for the start of the answer; empty for the default
 * @param repeatable whether the request may be sent again if it is unknown whether it arrived
 */
public record Call(
    Route route,
    String target,
    Map<String, String> headers,
    BodyPublisher body,
    Optional<Duration> timeout,
    boolean repeatable) {

  public Call {
    headers = Map.copyOf(headers);
  }

  /**
   * Creates a request without a body.
   *
   * @param words values for the path's parameters, in order
   */
  public static Call of(Route route, String... words) {
    return new Call(
        route,
        route.with(words),
        Map.of(),
        BodyPublishers.noBody(),
        Optional.empty(),
        route.method().equals("GET"));
  }

  /** Adds a query parameter; a null value adds nothing. */
  public Call query(String name, @Nullable Object value) {
    if (value == null) {
      return this;
    }
    String encoded = URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    String joined = target + (target.contains("?") ? "&" : "?") + name + "=" + encoded;
    return new Call(route, joined, headers, body, timeout, repeatable);
  }

  /** Adds the query parameter once for each value. */
  public Call query(String name, List<String> values) {
    Call call = this;
    for (String value : values) {
      call = call.query(name, value);
    }
    return call;
  }

  public Call header(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name, value);
    return new Call(route, target, more, body, timeout, repeatable);
  }

  public Call json(Object value) {
    return body("application/json", BodyPublishers.ofByteArray(Json.bytes(value)));
  }

  public Call body(String mediaType, BodyPublisher publisher) {
    Call typed = header("Content-Type", mediaType);
    return new Call(route, target, typed.headers, publisher, timeout, repeatable);
  }

  /** Sets the time limit for the start of the answer. */
  public Call within(Duration limit) {
    return new Call(route, target, headers, body, Optional.of(limit), repeatable);
  }

  /** Marks the request as repeatable: sending it twice has the same effect as sending it once. */
  public Call asRepeatable() {
    return new Call(route, target, headers, body, timeout, true);
  }

  HttpRequest at(URI node, String token, Duration usualTimeout) {
    String base = node.toString().replaceAll("/+$", "");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base + target))
            .method(route.method(), body)
            .timeout(timeout.orElse(usualTimeout));
    headers.forEach(request::setHeader);
    // The gateway of a shared cluster wants a person's token for the open routes, too.
    boolean needed = route.access() == Route.Access.TOKEN || token.startsWith(Person.TOKEN_PREFIX);
    if (needed && !token.isEmpty()) {
      request.setHeader("Authorization", "Bearer " + token);
    }
    return request.build();
  }

  @Override
  public String toString() {
    return route.method() + " " + route.path();
  }
}
