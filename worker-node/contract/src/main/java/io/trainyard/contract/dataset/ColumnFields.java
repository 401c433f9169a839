package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the form fields of an upload that name columns in JSON. Throws INVALID_REQUEST. */
final class ColumnFields {
  static final String GAPS = "gaps";

  private static final String NAME_LIST = "a JSON list such as [\"review\"]";
  private static final String MEANINGS = "a JSON object such as {\"cost\":\"zero\"}";

  private ColumnFields() {}

  static Map<String, ColumnUse> uses(@Nullable String text) {
    if (text == null) {
      return Map.of();
    }
    try {
      return Json.readStrict(text.getBytes(StandardCharsets.UTF_8), ColumnUses.class).byColumn();
    } catch (IOException e) {
      throw UploadOptions.refused(
          "columnUses",
          text,
          "a JSON object such as {\"age\":\"NUMBER\"}, with the uses "
              + Arrays.toString(ColumnUse.values()));
    }
  }

  static List<String> names(@Nullable String text) {
    if (text == null) {
      return List.of();
    }
    try {
      JsonNode list = Json.tree(text.getBytes(StandardCharsets.UTF_8));
      List<String> names = new ArrayList<>();
      list.forEach(name -> names.add(name.isTextual() || name.isInt() ? name.asText() : ""));
      if (!list.isArray() || names.contains("")) {
        throw UploadOptions.refused("textColumns", text, NAME_LIST);
      }
      return names;
    } catch (IOException e) {
      throw UploadOptions.refused("textColumns", text, NAME_LIST);
    }
  }

  static Map<String, Missing> gaps(@Nullable String text) {
    if (text == null) {
      return Map.of();
    }
    try {
      JsonNode object = Json.tree(text.getBytes(StandardCharsets.UTF_8));
      if (!object.isObject()) {
        throw UploadOptions.refused(GAPS, text, MEANINGS);
      }
      Map<String, Missing> meanings = new TreeMap<>();
      for (Map.Entry<String, JsonNode> column : object.properties()) {
        Map<String, String> field = Map.of(GAPS, column.getValue().asText());
        meanings.put(column.getKey(), UploadOptions.choice(GAPS, field, Missing.values()));
      }
      return meanings;
    } catch (IOException e) {
      throw UploadOptions.refused(GAPS, text, MEANINGS);
    }
  }

  static String text(Map<String, Missing> gaps) {
    Map<String, @Nullable String> words = new TreeMap<>();
    gaps.forEach((column, meaning) -> words.put(column, ReadingOptions.word(meaning)));
    return Json.text(words);
  }

  /** Gives Jackson the types of the map. */
  private record ColumnUses(@JsonValue Map<String, ColumnUse> byColumn) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    ColumnUses {
      byColumn = Map.copyOf(byColumn);
    }
  }
}
