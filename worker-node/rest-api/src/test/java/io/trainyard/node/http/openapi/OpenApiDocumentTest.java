package io.trainyard.node.http.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.RouteBodies;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.node.config.Role;
import io.trainyard.node.http.ServedRoutes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OpenApiDocumentTest {
  private static final String BYTES = "application/octet-stream";
  private static final Set<String> METHODS = Set.of("get", "post", "put", "delete", "patch");

  /** Written and parsed once for the tests of all routes, which must not change them. */
  private static final Map<Role, JsonNode> DOCUMENTS = new EnumMap<>(Role.class);

  @ParameterizedTest
  @EnumSource(Role.class)
  void theDocumentContainsExactlyTheRolesRoutes(Role role) throws Exception {
    ServedRoutes servedRoutes = new ServedRoutes(role);
    Set<String> expected = new TreeSet<>();
    servedRoutes.routes().forEach(route -> expected.add(route.method() + " " + route.path()));

    Set<String> documented = new TreeSet<>();
    operations(document(role))
        .forEach(op -> documented.add(op.method().toUpperCase(Locale.ROOT) + " " + op.path()));

    assertThat(documented).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void everyReferenceHasATarget(Role role) throws Exception {
    JsonNode document = document(role);

    List<String> references = document.findValuesAsText("$ref");

    assertThat(references).isNotEmpty();
    for (String reference : references) {
      assertThat(reference).startsWith("#/");
      assertThat(document.at(reference.substring(1)).isMissingNode()).as(reference).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void namesTheLicence(Role role) throws Exception {
    JsonNode licence = document(role).at("/info/license");

    assertThat(licence.path("name").asText()).isEqualTo("Apache License 2.0");
    assertThat(licence.path("identifier").asText()).isEqualTo("Apache-2.0");
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void everyOperationHasTheRequiredFields(Role role) throws Exception {
    JsonNode document = document(role);
    assertThat(document.get("openapi").asText()).isEqualTo("3.1.0");
    assertThat(document.at("/info/title").asText()).contains(role.label());
    Set<String> ids = new HashSet<>();
    for (Operation operation : operations(document)) {
      JsonNode node = operation.node();
      assertThat(ids.add(node.get("operationId").asText())).isTrue();
      assertThat(node.get("summary").asText()).isNotBlank();
      assertThat(node.get("description").asText()).isNotBlank();
      assertThat(node.get("responses").fieldNames())
          .toIterable()
          .allMatch(s -> s.matches("101|[2-5]\\d\\d"));
      node.get("responses").forEach(r -> assertThat(r.get("description").asText()).isNotBlank());
      assertThat(pathParameters(node)).isEqualTo(braces(operation.path()));
    }
  }

  @ParameterizedTest
  @EnumSource(Route.class)
  void everyRouteParameterAndFormFieldHasItsText(Route route) {
    RouteDoc doc = RouteDocs.of(route);

    assertThat(List.of(doc.tag(), doc.summary(), doc.description())).noneMatch(String::isBlank);
    assertThat(Stream.concat(doc.query().stream(), doc.request().headers().stream()))
        .allSatisfy(parameter -> assertThat(parameter.description()).isNotBlank());
    for (JsonNode body : doc.request().files().values()) {
      assertThat(body.at("/schema/properties").properties())
          .filteredOn(field -> !field.getKey().equals("name"))
          .allSatisfy(
              field -> assertThat(field.getValue().path("description").asText("")).isNotBlank());
    }
  }

  @ParameterizedTest
  @EnumSource(Route.class)
  void everyErrorIsDocumentedWithItsStatus(Route route) throws Exception {
    Role role = route.answers() == Route.Answers.WORKER ? Role.WORKER : Role.MASTER;
    JsonNode responses = operation(document(role), route).get("responses");

    for (ErrorCode code : RouteDocs.of(route).errors()) {
      JsonNode response = responses.get(Integer.toString(code.status()));
      assertThat(response.get("description").asText()).contains("`" + code.name() + "`");
      assertThat(response.get("content").has("application/problem+json")).isTrue();
    }
    assertThat(responses.has("401")).isEqualTo(route.access() == Route.Access.TOKEN);
  }

  @ParameterizedTest
  @EnumSource(Route.class)
  void theExamplesAreTheGoldenOnesAndMatchTheirSchema(Route route) throws Exception {
    if (RouteBodies.answer(route).isEmpty() || route == Route.LOG_STREAM) {
      return;
    }
    Role role = route.answers() == Route.Answers.WORKER ? Role.WORKER : Role.MASTER;
    JsonNode document = document(role);
    String success = Integer.toString(RouteDocs.of(route).response().status());
    JsonNode media =
        operation(document, route).at("/responses/" + success + "/content/application~1json");

    assertThat(Json.text(media.get("example")))
        .isEqualTo(Json.text(Json.tree(Golden.answer(route).orElseThrow())));
    assertThat(SchemaValidator.violations(document, media.get("schema"), media.get("example"), "$"))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Route.class)
  void aGeneratedClientCanSendEveryBody(Route route) {
    RouteDocs.of(route)
        .request()
        .files()
        .forEach((type, body) -> {
          assertThat(type).isIn(BYTES, "multipart/form-data");
          if (type.equals(BYTES)) {
            assertThat(isFile(body.path("schema"))).isTrue();
          }
          body.at("/schema/properties")
              .properties()
              .forEach(part -> assertTextOrFile(part.getKey(), part.getValue()));
        });
  }

  /** The node takes the fields of a form as texts, and needs all other parts as files. */
  private static void assertTextOrFile(String name, JsonNode schema) {
    JsonNode part = schema.has("items") ? schema.get("items") : schema;
    assertThat(part.path("type").asText()).as(name).isEqualTo("string");
    if (!name.equals("name") && !isFile(part)) {
      assertThatCode(() -> UploadOptions.checkField(name)).doesNotThrowAnyException();
    }
  }

  @Test
  void aGeneratedClientCanReadEveryAnswer() throws Exception {
    for (Operation operation : operations(document(Role.MASTER))) {
      assertThat(operation.node().get("responses").findValues("content"))
          .as(operation.path())
          .allMatch(content ->
              isFile(content.path(BYTES).path("schema"))
                  || content.fieldNames().next().matches("text/.*|.*[/+]json"));
    }
  }

  /** Otherwise the module that openapi-python-client generates for it cannot be imported. */
  @Test
  void anOperationWithAChoiceOfBodiesHasAnOptionalParameter() throws Exception {
    assertThat(operations(document(Role.MASTER)))
        .filteredOn(operation -> operation.node().at("/requestBody/content").size() > 1)
        .isNotEmpty()
        .allSatisfy(operation ->
            assertThat(operation.node().path("parameters"))
                .as(operation.path())
                .anyMatch(parameter -> !parameter.has("required")));
  }

  private static boolean isFile(JsonNode schema) {
    return schema.path("type").asText().equals("string")
        && schema.path("format").asText().equals("binary");
  }

  @Test
  void theFieldsOfAGapAndTheResetOfAStreamAreDocumented() throws Exception {
    assertThat(operation(document(Role.MASTER), Route.LOG_STREAM).get("description").asText())
        .contains("`reason`, `topic`, `partition`, `from` and `to`", "`missed`", "`reset`");
  }

  @Test
  void theSchemaCheckFindsViolations() throws Exception {
    JsonNode document = document(Role.MASTER);
    JsonNode schema = document.at("/components/schemas/RunView");
    ObjectNode run = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    run.remove("runId");
    run.put("attempt", "one").put("extra", 1).put("state", "GONE");

    assertThat(SchemaValidator.violations(document, schema, run, "$")).hasSize(4);
  }

  private record Operation(String path, String method, JsonNode node) {}

  private static List<Operation> operations(JsonNode document) {
    List<Operation> all = new ArrayList<>();
    document
        .get("paths")
        .properties()
        .forEach(path ->
            path.getValue()
                .properties()
                .forEach(op -> {
                  assertThat(METHODS).contains(op.getKey());
                  all.add(new Operation(path.getKey(), op.getKey(), op.getValue()));
                }));
    return all;
  }

  private static JsonNode operation(JsonNode document, Route route) {
    return document.get("paths").get(route.path()).get(route.method().toLowerCase(Locale.ROOT));
  }

  private static List<String> pathParameters(JsonNode operation) {
    List<String> names = new ArrayList<>();
    for (JsonNode parameter : operation.path("parameters")) {
      assertThat(parameter.has("schema")).isTrue();
      if (parameter.get("in").asText().equals("path")) {
        assertThat(parameter.get("required").asBoolean()).isTrue();
        names.add(parameter.get("name").asText());
      }
    }
    return names;
  }

  private static List<String> braces(String path) {
    List<String> names = new ArrayList<>();
    Matcher matcher = Pattern.compile("\\{([^}]*)}").matcher(path);
    while (matcher.find()) {
      names.add(matcher.group(1));
    }
    return names;
  }

  private static JsonNode document(Role role) throws Exception {
    if (!DOCUMENTS.containsKey(role)) {
      String yaml = OpenApiDocument.yaml(new ServedRoutes(role), "1.2.3");
      DOCUMENTS.put(role, new YAMLMapper().readTree(yaml));
    }
    return Objects.requireNonNull(DOCUMENTS.get(role));
  }
}
