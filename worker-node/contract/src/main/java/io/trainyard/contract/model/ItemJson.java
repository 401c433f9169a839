package io.trainyard.contract.model;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the two forms of an {@link ItemRequest}. Each refusal says what was expected. */
final class ItemJson {
  private static final int MAX_DIMENSIONS = 4;

  private ItemJson() {}

  /** Reads the cells of a row by column name. */
  static final class Row extends JsonDeserializer<Map<String, @Nullable Object>> {
    @Override
    public Map<String, @Nullable Object> deserialize(
        JsonParser json, DeserializationContext context) throws IOException {
      if (json.currentToken() != JsonToken.START_OBJECT) {
        throw refused(
            "row",
            "row must be an object with the cells by column name, such as"
                + " {\"sex\": \"female\", \"age\": 22}.");
      }
      Map<String, @Nullable Object> cells = new LinkedHashMap<>();
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String column = json.currentName();
        json.nextToken();
        cells.put(column, cell(json, () -> notACell(column)));
      }
      return cells;
    }

    private static TrainyardException notACell(String column) {
      return refused(
          "row",
          "The cell \"%s\" of row must be a text, a number, true, false or null."
              .formatted(Words.printable(column)));
    }
  }

  /** Reads a list of values, or nested lists of equal lengths, as one flat list. */
  static final class Values extends JsonDeserializer<List<@Nullable Object>> {
    @Override
    public List<@Nullable Object> deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      if (json.currentToken() != JsonToken.START_ARRAY) {
        throw refused("item", "item must be a list of numbers or a nested list of numbers.");
      }
      List<@Nullable Object> values = new ArrayList<>();
      readList(json, values, new int[MAX_DIMENSIONS], 0);
      return values;
    }

    /** Each list must be as long as the first one at its depth, whose length is remembered. */
    private static void readList(
        JsonParser json, List<@Nullable Object> values, int[] lengths, int depth)
        throws IOException {
      if (depth == MAX_DIMENSIONS) {
        throw refused("item", "item has more than " + MAX_DIMENSIONS + " dimensions.");
      }
      int length = 0;
      int lists = 0;
      while (json.nextToken() != JsonToken.END_ARRAY) {
        length++;
        if (json.currentToken() == JsonToken.START_ARRAY) {
          lists++;
          readList(json, values, lengths, depth + 1);
        } else {
          values.add(cell(json, Values::notAValue));
        }
      }
      boolean mixed = lists > 0 && lists < length;
      if (length == 0 || mixed || (lengths[depth] != 0 && lengths[depth] != length)) {
        throw refused("item", "The lists in item must not be empty and must have equal lengths.");
      }
      lengths[depth] = length;
    }

    private static TrainyardException notAValue() {
      return refused(
          "item", "item must be a list of the item's values: numbers, texts, true, false or null.");
    }
  }

  private static @Nullable Object cell(JsonParser json, Supplier<TrainyardException> ifNested)
      throws IOException {
    return switch (json.currentToken()) {
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getNumberValue();
      case VALUE_STRING -> json.getText();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      default -> throw ifNested.get();
    };
  }

  private static TrainyardException refused(String field, String sentence) {
    return TrainyardException.ofField(ErrorCode.INVALID_REQUEST, field, sentence);
  }
}
