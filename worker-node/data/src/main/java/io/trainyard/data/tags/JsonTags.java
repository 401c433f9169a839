package io.trainyard.data.tags;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The tags in the JSON of labelling tools, such as {"choices": ["red"]} or [{"name": "red"}]. */
final class JsonTags {
  private static final Pattern START = Pattern.compile("(\\[\\s*)?\\{\\s*[\"'][^\"']*[\"']\\s*:");
  private static final List<String> FIELDS =
      List.of("choices", "labels", "taxonomy", "tags", "name", "label");

  /** Python prints its dictionaries with single quotes. */
  private static final ObjectMapper READER =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

  private JsonTags() {}

  /** Returns empty unless the cell has JSON objects. */
  static Optional<List<String>> of(String cell) {
    if (!START.matcher(cell).lookingAt()) {
      return Optional.empty();
    }
    List<String> tags = new ArrayList<>();
    try {
      add(
          READER.readTree(
              cell.replaceAll(": True\\b", ": true").replaceAll(": (False|None)\\b", ": false")),
          tags);
    } catch (JsonProcessingException notJson) {
      return Optional.empty();
    }
    return Optional.of(tags);
  }

  private static void add(JsonNode node, List<String> tags) {
    Optional<String> field = FIELDS.stream().filter(node::has).findFirst();
    if (field.isPresent()) {
      add(node.path(field.get()), tags);
    } else if (node.isObject()) {
      // An object such as {"red": true, "big": 0.0} has a flag for each tag.
      node.properties().stream()
          .filter(entry -> entry.getValue().asDouble() >= 0.5)
          .forEach(entry -> tags.add(entry.getKey()));
    } else if (node.isArray()) {
      node.forEach(inner -> add(inner, tags));
    } else if (!node.isNull()) {
      tags.add(node.asText());
    }
  }
}
