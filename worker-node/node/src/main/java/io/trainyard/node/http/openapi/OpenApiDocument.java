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
import io.trainyard.contract.error.Problem;
import io.trainyard.node.http.ServedRoutes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the OpenAPI 3.1 document of a role from the routes, their documentation, the contract's
 * records and the golden examples.
 */
public final class OpenApiDocument {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{([^}]*)}");
  private static final Set<Route> TAKES_IDEMPOTENCY_KEY =
      EnumSet.of(
          Route.SEND_TASK,
          Route.RUN_RETRY,
          Route.RUN_CONTINUE,
          Route.RUN_CLONE,
          Route.SEARCH_SUBMIT);
  private static final Set<Route> BODY_OPTIONAL = EnumSet.of(Route.SEND_TASK, Route.RUN_CLONE);
  private static final Set<Route> ANSWERS_CSV =
      EnumSet.of(Route.RUNS, Route.RUN_METRICS, Route.MODEL_PREDICTIONS);
  private static final String JSON = "application/json";
  private static final String SECURITY = "token";

  private final ServedRoutes servedRoutes;
  private final String version;
  private final JsonSchemas schemas = new JsonSchemas();

  private OpenApiDocument(ServedRoutes servedRoutes, String version) {
    this.servedRoutes = servedRoutes;
    this.version = version;
  }

  /** The document as YAML. */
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
    ObjectNode document = NODES.objectNode().put("openapi", "3.1.0");
    String role = servedRoutes.role().label();
    ObjectNode info = document.putObject("info");
    info.put("title", "Trainyard " + role);
    info.put("version", version);
    info.putObject("license").put("name", "Apache License 2.0").put("identifier", "Apache-2.0");
    info.put(
        "description",
        "Distributed training of deep-learning models that can be watched and steered while"
            + " they train. Errors are RFC 9457 problems with a stable `code`. Add `?pretty` to any"
            + " route that answers with JSON to get indented JSON. HEAD works on each route with"
            + " GET.");
    // Relative, so that it is right at any port and behind any proxy.
    document.putArray("servers").addObject().put("url", "/").put("description", "This node");
    ObjectNode paths = document.putObject("paths");
    for (Route route : servedRoutes.routes()) {
      ObjectNode path =
          paths.has(route.path())
              ? (ObjectNode) paths.get(route.path())
              : paths.putObject(route.path());
      path.set(route.method().toLowerCase(Locale.ROOT), operation(route));
    }
    components(document);
    return document;
  }

  private void components(ObjectNode document) {
    ObjectNode components = document.putObject("components");
    ObjectNode token = components.putObject("securitySchemes").putObject(SECURITY);
    token.put("type", "http").put("scheme", "bearer");
    token.put(
        "description",
        "The access token; `trainyard token` prints it. The routes that predict also accept a token of `trainyard token create`.");
    schemas.ref(Problem.class);
    ObjectNode all = components.putObject("schemas");
    schemas.components().forEach(all::set);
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
    requestBody(route).ifPresent(body -> operation.set("requestBody", body));
    ObjectNode responses = operation.putObject("responses");
    responses.set(Integer.toString(doc.successStatus()), success(route, doc));
    if (route == Route.LOG_STREAM) {
      responses.putObject("204").put("description", "The client has received the event `end`.");
    }
    ErrorResponseDocs.of(route, doc, servedRoutes, schemas)
        .forEach((status, error) -> responses.set(Integer.toString(status), error));
    return operation;
  }

  private static ArrayNode parameters(Route route, RouteDoc doc) {
    ArrayNode parameters = NODES.arrayNode();
    Matcher names = PATH_PARAMETER.matcher(route.path());
    while (names.find()) {
      ObjectNode parameter = parameter(parameters, names.group(1), "path").put("required", true);
      parameter.putObject("schema").put("type", "string");
    }
    for (RouteDoc.Parameter query : doc.query()) {
      parameter(parameters, query.name(), "query")
          .put("description", query.description())
          .set("schema", tree(query.schema().getBytes(StandardCharsets.UTF_8)));
    }
    if (TAKES_IDEMPOTENCY_KEY.contains(route)) {
      parameter(parameters, "Idempotency-Key", "header")
          .put("description", "Repeating a request with the same key creates nothing new.")
          .putObject("schema")
          .put("type", "string")
          .put("maxLength", 200);
    }
    return parameters;
  }

  /** Whether the body of a route is a form with files. */
  static boolean takesFiles(Route route) {
    return route == Route.DATASET_ADD || route == Route.UPLOAD_STAGE || route == Route.IMPORT;
  }

  private static ObjectNode parameter(ArrayNode parameters, String name, String place) {
    return parameters.addObject().put("name", name).put("in", place);
  }

  private Optional<ObjectNode> requestBody(Route route) {
    if (route == Route.ENCODER_FILE_STORE) {
      return Optional.of(EncoderDocs.requestBody());
    }
    if (takesFiles(route)) {
      return Optional.of(
          route == Route.IMPORT ? TransferDocs.requestBody() : UploadBodyDocs.requestBody());
    }
    return RouteBodies.request(route)
        .map(
            type -> {
              ObjectNode body = NODES.objectNode().put("required", !BODY_OPTIONAL.contains(route));
              ObjectNode media = body.putObject("content").putObject(JSON);
              media.set("schema", schemas.ref(type));
              Golden.request(route).ifPresent(example -> media.set("example", tree(example)));
              PredictionBodyDocs.addFiles(route, (ObjectNode) body.get("content"));
              return body;
            });
  }

  private ObjectNode success(Route route, RouteDoc doc) {
    ObjectNode response = NODES.objectNode().put("description", doc.summary());
    Optional<Class<?>> type = RouteBodies.answer(route);
    if (type.isEmpty() && fileType(route).isEmpty()) {
      return response;
    }
    String mediaType = fileType(route).orElse(JSON);
    ObjectNode media = response.putObject("content").putObject(mediaType);
    if (type.isEmpty() || route == Route.LOG_STREAM) {
      media.putObject("schema").put("type", "string");
    } else {
      media.set("schema", schemas.ref(type.get()));
    }
    Golden.answer(route).ifPresent(example -> media.set("example", example(route, example)));
    if (ANSWERS_CSV.contains(route)) {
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

  private static Optional<String> fileType(Route route) {
    return switch (route) {
      case LOG_STREAM -> Optional.of("text/event-stream");
      case ENCODER_FILE -> Optional.of(EncoderDocs.FILE_TYPE);
      case METRICS -> Optional.of("text/plain");
      case DOCS, RUN_REPORT -> Optional.of("text/html");
      case OPENAPI -> Optional.of("application/yaml");
      case MODEL_CONTENT, MODEL_ONNX, EXPORT -> Optional.of("application/zip");
      default -> Optional.empty();
    };
  }

  static JsonNode tree(byte[] json) {
    try {
      return Json.tree(json);
    } catch (IOException e) {
      throw new UncheckedIOException("an example is no JSON", e);
    }
  }
}
