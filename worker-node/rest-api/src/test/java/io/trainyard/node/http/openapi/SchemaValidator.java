package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Validates a value against the subset of JSON Schema that the OpenAPI document uses. */
final class SchemaValidator {
  private SchemaValidator() {}

  static List<String> violations(JsonNode document, JsonNode schema, JsonNode value, String at) {
    if (schema.has("$ref")) {
      return violations(document, document.at(schema.get("$ref").asText().substring(1)), value, at);
    }
    List<String> faults = new ArrayList<>();
    if (schema.has("oneOf")) {
      long fits = 0;
      for (JsonNode option : schema.get("oneOf")) {
        fits += violations(document, option, value, at).isEmpty() ? 1 : 0;
      }
      if (fits != 1) {
        faults.add(at + " fits " + fits + " alternatives");
      }
      return faults;
    }
    if (!isOfType(schema.path("type").asText(), value)) {
      faults.add(at + " is no " + schema.get("type"));
      return faults;
    }
    if (schema.has("const") && !schema.get("const").equals(value)) {
      faults.add(at + " is not " + schema.get("const"));
    }
    if (schema.has("enum") && !contains(schema.get("enum"), value)) {
      faults.add(at + " is none of " + schema.get("enum"));
    }
    schema
        .path("required")
        .forEach(name -> {
          if (!value.has(name.asText())) {
            faults.add(at + " lacks " + name);
          }
        });
    value
        .properties()
        .forEach(field -> {
          JsonNode property =
              schema.path("properties").has(field.getKey())
                  ? schema.path("properties").get(field.getKey())
                  : schema.path("additionalProperties");
          if (property.isMissingNode()) {
            faults.add(at + " has " + field.getKey());
          } else if (!property.isEmpty()) {
            faults.addAll(
                violations(document, property, field.getValue(), at + "." + field.getKey()));
          }
        });
    if (value.isArray() && !schema.get("items").isEmpty()) {
      value.forEach(
          item -> faults.addAll(violations(document, schema.get("items"), item, at + "[]")));
    }
    return faults;
  }

  private static boolean contains(JsonNode values, JsonNode value) {
    for (JsonNode allowed : values) {
      if (allowed.equals(value)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isOfType(String type, JsonNode value) {
    return switch (type) {
      case "object" -> value.isObject();
      case "array" -> value.isArray();
      case "string" -> value.isTextual();
      case "integer" -> value.isIntegralNumber();
      case "number" -> value.isNumber();
      case "boolean" -> value.isBoolean();
      case "null" -> value.isNull();
      default -> throw new IllegalArgumentException("no type: " + type);
    };
  }
}
