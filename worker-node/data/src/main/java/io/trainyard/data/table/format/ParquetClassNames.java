package io.trainyard.data.table.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** The names that Hugging Face stores for the numbers in columns of classes. */
record ParquetClassNames(JsonNode features) {
  static final ParquetClassNames NONE = new ParquetClassNames(MissingNode.getInstance());

  private static final String KEY = "huggingface";

  /** The label of the rows of a test set whose labels are kept secret. */
  private static final String NO_CLASS = "-1";

  static ParquetClassNames of(ParquetFile file) {
    String json = file.metadata(KEY).orElse("{}");
    try {
      return new ParquetClassNames(
          Json.tree(json.getBytes(StandardCharsets.UTF_8)).path("info").path("features"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the numbers of a column with their names, if it has any. */
  UnaryOperator<String> of(String column) {
    JsonNode names = features.path(column).path("names");
    if (!names.isArray()) {
      return UnaryOperator.identity();
    }
    return cell ->
        cell.matches("\\d{1,9}")
            ? names.path(Integer.parseInt(cell)).asText(cell)
            : cell.equals(NO_CLASS) ? "" : cell;
  }
}
