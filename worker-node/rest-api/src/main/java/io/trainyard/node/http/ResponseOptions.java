package io.trainyard.node.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How a client wants a response.
 *
 * @param pretty whether JSON is indented
 * @param gzip whether the client can decompress gzip
 * @param csv whether the client wants CSV, which only some routes have
 * @param knownTags entity tags of the responses that the client has; empty for requests that change
 *     something
 */
public record ResponseOptions(boolean pretty, boolean gzip, boolean csv, List<String> knownTags) {
  public static final String CSV_TYPE = "text/csv; charset=utf-8";

  private static final String ANY_TAG = "*";
  private static final String WEAK = "W/";

  public ResponseOptions {
    knownTags = List.copyOf(knownTags);
  }

  /** Call it on the event loop. */
  public static ResponseOptions of(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    boolean reads =
        request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    return new ResponseOptions(
        routing.queryParams().contains(QueryParameterCheck.PRETTY),
        acceptsGzip(request.getHeader("Accept-Encoding")),
        list(request.getHeader("Accept")).stream()
            .anyMatch(type -> type.toLowerCase(Locale.ROOT).startsWith("text/csv")),
        reads ? list(request.getHeader("If-None-Match")) : List.of());
  }

  static boolean acceptsGzip(@Nullable String acceptEncoding) {
    return list(acceptEncoding).stream()
        .map(coding -> coding.toLowerCase(Locale.ROOT).replaceAll("\\s", ""))
        .anyMatch(coding -> coding.matches("gzip(;q=(1(\\.0*)?|0\\.0*[1-9]\\d*))?"));
  }

  private static List<String> list(@Nullable String header) {
    return header == null
        ? List.of()
        : Arrays.stream(header.split(",", -1)).map(String::strip).toList();
  }

  /** Returns whether the client has the response with this tag already. */
  public boolean knows(String tag) {
    return knownTags.stream()
        .anyMatch(known -> known.equals(ANY_TAG) || withoutWeak(known).equals(withoutWeak(tag)));
  }

  /** Creates a weak ETag, which holds for the compressed and the indented content, too. */
  public static String weakTag(byte[] content) {
    return WEAK + "\"" + UUID.nameUUIDFromBytes(content) + "\"";
  }

  private static String withoutWeak(String tag) {
    return tag.startsWith(WEAK) ? tag.substring(WEAK.length()) : tag;
  }
}
