package io.trainyard.data.extension.detection.annotation;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.lang3.StringUtils;

/**
 * Some fields of a JSON object, each as the list of the plain values in it. All other fields are
 * skipped, so that masks take no memory.
 */
record JsonFields(Map<String, List<String>> fields) {
  /** Python writes NaN, and pandas saves lists with single quotes. */
  static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .build();

  static final int MAX_VALUES = 10_000;
  private static final int MAX_LENGTH = 300;

  static Set<String> names(String separatedByBlanks) {
    return Set.of(separatedByBlanks.split(" "));
  }

  /** Visits the objects of the array that the parser is at, or skips any other value. */
  static void forEach(JsonParser parser, Set<String> wanted, Consumer<JsonFields> visitor)
      throws IOException {
    if (!parser.isExpectedStartArrayToken()) {
      parser.skipChildren();
      return;
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (parser.isExpectedStartObjectToken()) {
        visitor.accept(read(parser, wanted, ""));
      }
      parser.skipChildren();
    }
  }

  /** Reads the object that the parser is at. "a." asks for an inner object, "a.b" for its field. */
  static JsonFields read(JsonParser parser, Set<String> wanted, String prefix) throws IOException {
    Map<String, List<String>> fields = new HashMap<>();
    for (String own = parser.nextFieldName(); own != null; own = parser.nextFieldName()) {
      String name = prefix + own;
      if (parser.nextToken() == JsonToken.START_OBJECT && wanted.contains(name + ".")) {
        fields.put(name + ".", List.of());
        fields.putAll(read(parser, wanted, name + ".").fields);
      } else if (wanted.contains(name)) {
        fields.put(name, values(parser));
      }
      parser.skipChildren();
    }
    return new JsonFields(fields);
  }

  private static List<String> values(JsonParser parser) throws IOException {
    List<String> values = new ArrayList<>();
    int depth = 0;
    for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (token.isScalarValue() && token != JsonToken.VALUE_NULL && values.size() < MAX_VALUES) {
        values.add(StringUtils.right(parser.getText(), MAX_LENGTH));
      }
      if (depth == 0) {
        return values;
      }
    }
  }

  /** Returns the first value of a field, or an empty text. */
  String text(String name) {
    return fields.getOrDefault(name, List.of()).stream().findFirst().orElse("");
  }

  boolean has(String name) {
    return fields.containsKey(name);
  }

  double number(String name) {
    return DrawnBox.number(text(name));
  }

  double[] numbers(String name) {
    return fields.getOrDefault(name, List.of()).stream().mapToDouble(DrawnBox::number).toArray();
  }
}
