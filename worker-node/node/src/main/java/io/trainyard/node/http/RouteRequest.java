package io.trainyard.node.http;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.node.http.security.AccessFilter;
import io.trainyard.node.service.Predictor;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A complete request to a route. Any thread may use it.
 *
 * @param idempotencyKey the client's key for this request; repeating the request has no further
 *     effect
 * @param mediaType media type of the body in lower case
 * @param bytes the raw body, not copied
 */
@SuppressWarnings("ArrayRecordComponent")
public record RouteRequest(
    Map<String, String> path,
    Map<String, List<String>> query,
    @Nullable String idempotencyKey,
    String mediaType,
    byte[] bytes,
    ResponseOptions options) {
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final int MAX_KEY_LENGTH = 200;

  /** Checks the query and the headers of a request. */
  public static RouteRequest of(Route route, RoutingContext context, byte[] bytes) {
    MultiMap query = context.queryParams();
    QueryParameterCheck.check(route, query);
    return new RouteRequest(
        AccessFilter.boundLabel(context)
            .map(label -> Map.of("model", Predictor.LABEL_ONLY + label))
            .orElseGet(() -> Map.copyOf(context.pathParams())),
        query.names().stream().collect(Collectors.toMap(name -> name, query::getAll)),
        checkIdempotencyKey(context.request().getHeader(IDEMPOTENCY_KEY)),
        RequestBodyReader.mediaType(context.request()),
        bytes,
        ResponseOptions.of(context));
  }

  public String pathParameter(String name) {
    String value = path.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the route has no parameter " + name);
    }
    return value;
  }

  /** Returns a query parameter; empty if it is missing or blank. */
  public Optional<String> queryParameter(String name) {
    return queryParameters(name).stream().findFirst();
  }

  /** Returns the values of a query parameter that may be repeated, without blank ones. */
  public List<String> queryParameters(String name) {
    return query.getOrDefault(name, List.of()).stream().filter(value -> !value.isBlank()).toList();
  }

  /** Returns a query parameter that must be a whole number within limits. */
  public int intParameter(String name, int defaultValue, int min, int max) {
    // An unescaped plus sign in an address means a space.
    String text = queryParameter(name).orElse(Integer.toString(defaultValue)).strip();
    if (text.matches("[+-]?\\d{1,10}")) {
      long number = Long.parseLong(text);
      if (number >= min && number <= max) {
        return (int) number;
      }
    }
    throw outOfBounds(name, text, "a whole number from " + min + " to " + max, null);
  }

  /** Returns a query parameter that must be true or false; false if it is missing. */
  public boolean booleanParameter(String name) {
    String text = queryParameter(name).orElse("false");
    if (!text.equals("true") && !text.equals("false")) {
      throw outOfBounds(name, text, "true or false", null);
    }
    return text.equals("true");
  }

  /** Reads the query parameters that say how the rows of a prediction are parsed. */
  public Predictor.RowOptions rowOptions() {
    DateOrder given = booleanParameter("dayFirst") ? DateOrder.DAY_FIRST : DateOrder.MONTH_FIRST;
    return new Predictor.RowOptions(
        booleanParameter("strict"),
        queryParameter("dayFirst").isPresent() ? given : DateOrder.AS_TRAINED);
  }

  /** A query parameter that must be the name of an enum constant, in upper or lower case. */
  public <E extends Enum<E>> Optional<E> enumParameter(String name, Class<E> type) {
    return enumParameters(name, type).stream().findFirst();
  }

  /** Reads a repeatable query parameter whose values must be names of enum constants. */
  public <E extends Enum<E>> List<E> enumParameters(String name, Class<E> type) {
    return queryParameters(name).stream().map(text -> parseConstant(name, text, type)).toList();
  }

  /** Reads the JSON body strictly; an empty body gives the default value. */
  public <T> T json(Class<T> type, T defaultValue) {
    return bytes.length == 0 ? defaultValue : RequestJsonReader.read(bytes, type);
  }

  public <T> T json(Class<T> type) {
    return RequestJsonReader.read(bytes, type);
  }

  private static <E extends Enum<E>> E parseConstant(String name, String text, Class<E> type) {
    try {
      return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      String allowed = java.util.Arrays.toString(type.getEnumConstants());
      throw outOfBounds(name, text, "one of " + allowed.replaceAll("[\\[\\]]", ""), e);
    }
  }

  private static TrainyardException outOfBounds(
      String name, String text, String allowed, @Nullable Throwable cause) {
    String detail = name + " must be " + allowed + ", not \"" + Words.printable(text) + "\".";
    return new TrainyardException(
        io.trainyard.contract.error.Problem.of(INVALID_REQUEST, detail, name, null), cause);
  }

  private static @Nullable String checkIdempotencyKey(@Nullable String key) {
    if (key == null) {
      return null;
    }
    if (key.isBlank()
        || key.length() > MAX_KEY_LENGTH
        || !key.codePoints().allMatch(Words::isPrintable)) {
      throw TrainyardException.ofField(
          INVALID_REQUEST,
          IDEMPOTENCY_KEY,
          "The " + IDEMPOTENCY_KEY + " must be 1 to " + MAX_KEY_LENGTH + " printable characters.");
    }
    return key;
  }
}
