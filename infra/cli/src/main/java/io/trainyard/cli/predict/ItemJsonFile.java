package io.trainyard.cli.predict;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads a JSON file with one item. */
final class ItemJsonFile {
  private static final long MAX_BYTES = 10_000_000;

  private ItemJsonFile() {}

  /** Accepts the request of the REST API, only its list of values, or only the cells of a row. */
  static ItemRequest read(Path file) {
    byte[] bytes = bytes(file);
    try {
      JsonNode json = Json.tree(bytes);
      if (json.isArray()) {
        return request(Map.of("item", json));
      }
      boolean complete = json.has("item") || json.has("row");
      return complete ? request(json) : request(Map.of("row", json));
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  private static ItemRequest request(Object json) throws IOException {
    byte[] bytes = Json.bytes(json);
    ItemRequest checked = Json.readStrict(bytes, ItemRequest.class);
    JsonNode item = Json.tree(bytes).path("item");
    if (!item.path(0).isArray()) {
      return checked;
    }
    // The master tells the channels of a recording from its steps by the nesting.
    List<?> nested = Json.read(Json.bytes(item), List.class);
    return ItemRequest.ofValues(nested);
  }

  private static TrainyardException refusal(IOException e) {
    return e.getCause() instanceof TrainyardException known
        ? known
        : new TrainyardException(
            ErrorCode.INVALID_ITEM,
            "The file must contain the values of an item as a JSON list, or the cells of a row as a"
                + " JSON object.",
            e);
  }

  private static byte[] bytes(Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new UsageException(file + " is larger than " + MAX_BYTES + " bytes.");
      }
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UsageException("\"" + file + "\" cannot be read: " + e.getMessage() + ".", e);
    }
  }
}
