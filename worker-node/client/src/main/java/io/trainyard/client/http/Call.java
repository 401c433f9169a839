package io.trainyard.client.http;

import io.trainyard.client.TransferProgress;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.team.Person;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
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
    @Nullable RequestBody body,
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
        route.method().equals("GET") ? null : RequestBody.EMPTY,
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
    return bytes("application/json", Json.bytes(value));
  }

  public Call bytes(String mediaType, byte[] content) {
    return withBody(RequestBody.create(content, MediaType.get(mediaType)));
  }

  /** Sends a file as the body, without holding it in memory. */
  public Call file(Path file, TransferProgress progress) {
    return withBody(new CountedBody(Multipart.contentOf(file), 0, progress));
  }

  public Call form(Multipart form, TransferProgress progress) {
    return withBody(form.body(progress));
  }

  private Call withBody(RequestBody content) {
    return new Call(route, target, headers, content, timeout, repeatable);
  }

  /** Sets the time limit for the start of the answer. */
  public Call within(Duration limit) {
    return new Call(route, target, headers, body, Optional.of(limit), repeatable);
  }

  /** Marks the request as repeatable: sending it twice has the same effect as sending it once. */
  public Call asRepeatable() {
    return new Call(route, target, headers, body, timeout, true);
  }

  Request.Builder at(URI node, String token) {
    String base = node.toString().replaceAll("/+$", "");
    Request.Builder request = new Request.Builder().url(base + target).method(route.method(), body);
    headers.forEach(request::header);
    request.header(Version.HEADER, Version.CURRENT.text());
    // The gateway of a shared cluster wants a person's token for the open routes, too.
    boolean needed = route.access() == Route.Access.TOKEN || token.startsWith(Person.TOKEN_PREFIX);
    if (needed && !token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return request;
  }

  @Override
  public String toString() {
    return route.method() + " " + route.path();
  }
}
