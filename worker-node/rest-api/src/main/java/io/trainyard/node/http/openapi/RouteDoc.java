package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.error.ErrorCode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The documentation of a route. The resource {@code route-defaults.yaml} explains the components.
 *
 * @param tag group of the route on the documentation page
 */
public record RouteDoc(
    String tag,
    String summary,
    String description,
    List<Parameter> query,
    Request request,
    Response response,
    List<ErrorCode> errors) {

  public RouteDoc {
    query = List.copyOf(query);
    errors = List.copyOf(errors);
  }

  /** An optional parameter in the query or a header. */
  public record Parameter(String name, String description, JsonNode schema) {
    public boolean isList() {
      return schema.path("type").asText().equals("array");
    }
  }

  record Request(List<Parameter> headers, boolean bodyRequired, Map<String, JsonNode> files) {
    boolean takesForm() {
      return files.containsKey("multipart/form-data");
    }
  }

  record Response(
      int status, @Nullable String fileType, boolean csv, Map<String, JsonNode> others) {}
}
