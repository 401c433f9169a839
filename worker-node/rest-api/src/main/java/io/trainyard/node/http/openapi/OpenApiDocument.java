package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator.Feature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.RouteBodies;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.ServedRoutes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates the OpenAPI 3.1 document of a role from the routes, their documentation, the contract's
 * records and the golden examples.
 */
public final class OpenApiDocument {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{([^}]*)}");
  private static final String JSON = "application/json";
  private static final String BYTES = "application/octet-stream";
  private static final String SECURITY = "token";
  private static final RouteDoc.Parameter PRETTY =
      new RouteDoc.Parameter(
          QueryParameterCheck.PRETTY,
          "With any value, the JSON of the answer is indented.",
          NODES.objectNode().put("type", "string"));

  private final ServedRoutes servedRoutes;
  private final String version;
  private final JsonSchemas schemas = new JsonSchemas();

  private OpenApiDocument(ServedRoutes servedRoutes, String version) {
    this.servedRoutes = servedRoutes;
    this.version = version;
  }

  public static String yaml(ServedRoutes servedRoutes, String version) {
    try {
      return YAMLMapper.builder()
          .disable(Feature.SPLIT_LINES, Feature.WRITE_DOC_START_MARKER)
          .build()
          .writeValueAsString(new OpenApiDocument(servedRoutes, version).write());
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ObjectNode write() {
    ObjectNode document = RouteDocs.read("document");
    document
        .withObjectProperty("info")
        .put("title", "Trainyard " + servedRoutes.role().label())
        .put("version", version);
    for (Route route : servedRoutes.routes()) {
      document
          .withObjectProperty("paths")
          .withObjectProperty(route.path())
          .set(route.method().toLowerCase(Locale.ROOT), operation(route));
    }
    document.withObjectProperty("components").putObject("schemas").setAll(schemas.components());
    return document;
  }

  private ObjectNode operation(Route route) {
    RouteDoc doc = RouteDocs.of(route);
    ObjectNode operation = NODES.objectNode();
    operation.put("operationId", route.name().toLowerCase(Locale.ROOT));
    operation.putArray("tags").add(doc.tag());
    operation.put("summary", doc.summary());
    operation.put(
        "description",
        doc.description()
            + (servedRoutes.forwards(route)
                ? " This worker forwards the request to a master."
                : ""));
    ArrayNode security = operation.putArray("security");
    if (route.access() == Route.Access.TOKEN) {
      security.addObject().putArray(SECURITY);
    }
    ArrayNode parameters = parameters(route, doc);
    if (!parameters.isEmpty()) {
      operation.set("parameters", parameters);
    }
    requestBody(route, doc.request()).ifPresent(body -> operation.set("requestBody", body));
    ObjectNode responses = operation.putObject("responses");
    responses.set(Integer.toString(doc.response().status()), success(route, doc));
    responses.setAll(doc.response().others());
    errorCodes(route, doc).stream()
        .collect(Collectors.groupingBy(ErrorCode::status, TreeMap::new, Collectors.toList()))
        .forEach((status, codes) -> responses.set(status.toString(), error(route, status, codes)));
    return operation;
  }

  private static ArrayNode parameters(Route route, RouteDoc doc) {
    ArrayNode parameters = NODES.arrayNode();
    Matcher names = PATH_PARAMETER.matcher(route.path());
    while (names.find()) {
      ObjectNode parameter = parameter(parameters, names.group(1), "path").put("required", true);
      parameter.putObject("schema").put("type", "string");
    }
    addOptional(parameters, doc.query(), "query");
    addOptional(parameters, doc.request().headers(), "header");
    // For a choice of bodies, openapi-python-client forgets an import unless a parameter needs it.
    if (RouteBodies.request(route).isPresent() && !doc.request().files().isEmpty()) {
      addOptional(parameters, List.of(PRETTY), "query");
    }
    return parameters;
  }

  private static void addOptional(
      ArrayNode parameters, List<RouteDoc.Parameter> docs, String place) {
    for (RouteDoc.Parameter doc : docs) {
      parameter(parameters, doc.name(), place)
          .put("description", doc.description())
          .set("schema", doc.schema());
    }
  }

  private static ObjectNode parameter(ArrayNode parameters, String name, String place) {
    return parameters.addObject().put("name", name).put("in", place);
  }

  private Optional<ObjectNode> requestBody(Route route, RouteDoc.Request request) {
    ObjectNode body = NODES.objectNode().put("required", request.bodyRequired());
    ObjectNode content = body.putObject("content");
    Optional<Class<?>> type = RouteBodies.request(route);
    if (type.isPresent()) {
      ObjectNode media = content.putObject(JSON);
      media.set("schema", schemas.ref(type.get()));
      Golden.request(route).ifPresent(example -> media.set("example", tree(example)));
    }
    content.setAll(request.files());
    return content.isEmpty() ? Optional.empty() : Optional.of(body);
  }

  private ObjectNode success(Route route, RouteDoc doc) {
    ObjectNode response = NODES.objectNode().put("description", doc.summary());
    Optional<Class<?>> type = RouteBodies.answer(route);
    String fileType = doc.response().fileType();
    if (type.isEmpty() && fileType == null) {
      return response;
    }
    ObjectNode media = response.putObject("content").putObject(fileType == null ? JSON : fileType);
    if (fileType != null) {
      ObjectNode schema = media.putObject("schema").put("type", "string");
      if (!fileType.startsWith("text/")) {
        schema.put("format", "binary");
        // Some generators of clients drop an answer unless it also has the general type.
        response.withObjectProperty("content").withObjectProperty(BYTES).set("schema", schema);
      }
    } else {
      media.set("schema", schemas.ref(type.orElseThrow()));
    }
    Golden.answer(route).ifPresent(example -> media.set("example", example(route, example)));
    if (doc.response().csv()) {
      response
          .withObjectProperty("content")
          .putObject("text/csv")
          .putObject("schema")
          .put("type", "string");
    }
    return response;
  }

  private JsonNode example(Route route, byte[] golden) {
    if (route != Route.LOG_STREAM) {
      return tree(golden);
    }
    // No media type refers to the schema of the stream's JSON events, so it is listed here.
    RouteBodies.answer(route).ifPresent(schemas::ref);
    return NODES.textNode("id: 3-120\ndata: " + tree(golden) + "\n\n");
  }

  private static JsonNode tree(byte[] json) {
    try {
      return Json.tree(json);
    } catch (IOException e) {
      throw new UncheckedIOException("an example is no JSON", e);
    }
  }

  private Set<ErrorCode> errorCodes(Route route, RouteDoc doc) {
    Set<ErrorCode> codes =
        EnumSet.of(
            ErrorCode.INVALID_REQUEST, ErrorCode.FORBIDDEN_ORIGIN, ErrorCode.MISDIRECTED_HOST);
    codes.addAll(doc.errors());
    if (RouteBodies.request(route).isPresent() || doc.request().takesForm()) {
      codes.add(ErrorCode.BODY_TOO_LARGE);
      codes.add(ErrorCode.UNSUPPORTED_MEDIA_TYPE);
    }
    if (route.access() == Route.Access.TOKEN) {
      codes.add(ErrorCode.UNAUTHORIZED);
    }
    if (route.caller().compareTo(Route.Caller.VIEWER) > 0) {
      codes.add(ErrorCode.FORBIDDEN);
    }
    if (route != Route.DOCS && route != Route.OPENAPI) {
      codes.add(ErrorCode.BUSY);
      codes.add(ErrorCode.INTERNAL);
    }
    if (servedRoutes.forwards(route)) {
      codes.add(ErrorCode.MASTER_UNAVAILABLE);
    }
    return codes;
  }

  private ObjectNode error(Route route, int status, List<ErrorCode> codes) {
    String described =
        codes.stream()
            .map(code -> "`" + code.name() + "`: " + code.title() + ".")
            .collect(Collectors.joining(" "));
    ObjectNode response = NODES.objectNode();
    boolean probe = status == 503 && (route == Route.HEALTH || route == Route.KAFKA_STATUS);
    response.put("description", (probe ? "Status DOWN. " : "") + described);
    ObjectNode content = response.putObject("content");
    if (probe) {
      RouteBodies.answer(route)
          .ifPresent(type -> content.putObject(JSON).set("schema", schemas.ref(type)));
    }
    content.putObject(Problem.MEDIA_TYPE).set("schema", schemas.ref(Problem.class));
    return response;
  }
}
