package io.trainyard.node.http;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.node.http.security.AccessFilter;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.team.Admission;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
    ResponseOptions options,
    Admission admission) {
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final int MAX_KEY_LENGTH = 200;

  /** Checks the query and the headers of a request. */
  public static RouteRequest of(Route route, RoutingContext context, byte[] bytes) {
    MultiMap query = context.queryParams();
    QueryParameterCheck.check(route, query);
    Admission admission = TeamGuard.admission(context);
    String key = checkIdempotencyKey(context.request().getHeader(IDEMPOTENCY_KEY));
    return new RouteRequest(
        AccessFilter.boundLabel(context)
            .map(label -> Map.of("model", ModelResolver.LABEL_ONLY + label))
            .orElseGet(() -> Map.copyOf(context.pathParams())),
        query.names().stream().collect(Collectors.toMap(name -> name, query::getAll)),
        // Students who run the same script send the same keys. No key contains a line break.
        key == null || admission.submitter() == null ? key : admission.submitter() + "\n" + key,
        RequestBodyReader.mediaType(context.request()),
        bytes,
        ResponseOptions.of(context),
        admission);
  }

  /**
   * Returns the person whose things a list is to show, perhaps {@link Person#HOST}; null for all.
   */
  public @Nullable String submittedBy() {
    return queryParameter("submittedBy")
        .map(name -> name.toLowerCase(Locale.ROOT))
        .map(name -> name.equals(Person.ME) ? admission.caller().name() : name)
        .orElse(null);
  }

  /** Filters a list by {@link #submittedBy}. */
  public <T> List<T> submitted(List<T> things, Function<T, @Nullable String> submitter) {
    String wanted = submittedBy();
    return things.stream()
        .filter(thing -> wanted == null || wanted.equals(Person.nameOf(submitter.apply(thing))))
        .toList();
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

  /** Reads the query parameters that say how the items of a prediction are read and answered. */
  public Predictor.RowOptions rowOptions() {
    DateOrder given = booleanParameter("dayFirst") ? DateOrder.DAY_FIRST : DateOrder.MONTH_FIRST;
    return new Predictor.RowOptions(
        booleanParameter("strict"),
        queryParameter("dayFirst").isPresent() ? given : DateOrder.AS_TRAINED,
        queryParameter("threshold").map(RouteRequest::parseThreshold).orElse(null),
        TextEncoding.named(queryParameter("encoding").orElse(null)));
  }

  private static double parseThreshold(String text) {
    double number = text.matches("\\d*\\.?\\d+([eE]-?\\d+)?") ? Double.parseDouble(text) : -1;
    if (number < PredictedObjects.MIN_THRESHOLD || number > 1) {
      throw outOfBounds(
          "threshold", text, "a number from " + PredictedObjects.MIN_THRESHOLD + " to 1", null);
    }
    return number;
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
    return bytes.length == 0 ? defaultValue : json(type);
  }

  /**
   * In a person's request, the field {@code dataset} means their own dataset of that name, if they
   * have one.
   */
  public <T> T json(Class<T> type) {
    T body = RequestJsonReader.read(bytes, type);
    if (admission.submitter() == null) {
      return body;
    }
    ObjectNode fields = RequestJsonReader.fields(bytes);
    // A search has the field in its "run".
    ObjectNode holder = fields.get("run") instanceof ObjectNode run ? run : fields;
    String dataset = holder.path("dataset").textValue();
    if (dataset == null) {
      return body;
    }
    holder.put("dataset", admission.datasetNames().apply(dataset));
    return RequestJsonReader.read(Json.bytes(fields), type);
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
