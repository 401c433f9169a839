package io.trainyard.node.http.predict;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.data.kind.Item;
import io.trainyard.node.http.JsonItem;
import io.trainyard.node.http.RequestJsonReader;
import io.trainyard.node.service.Predictor.ItemReader;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.ReadItem;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the items of a JSON file one by one: the record ItemsRequest says how it is built. Not
 * thread-safe.
 */
final class JsonItems implements ItemReader, AutoCloseable {
  private static final Set<String> LISTS = Set.of("rows", "items", "pictures");
  private static final String FORM =
      "Send a list of rows, or an object with one list: \"rows\", \"items\" or \"pictures\"";

  /** A parsed row is larger than its text. */
  private static final int TREE_BYTES_PER_BYTE = 20;

  private final PredictionsQuery query;
  private final JsonParser json;
  private final String list;
  private int count;

  private JsonItems(PredictionsQuery query, JsonParser json, String list) {
    this.query = query;
    this.json = json;
    this.list = list;
  }

  /**
   * Opens a file and checks that it is complete.
   *
   * @throws TrainyardException INVALID_REQUEST if it is no JSON or is built differently
   */
  static JsonItems open(ReceivedItems.Source body, PredictionsQuery query) throws IOException {
    var _ = checkAndCount(body.open());
    JsonParser json = Json.parser(body.open());
    return new JsonItems(query, json, enterList(json));
  }

  /** Returns whether a body has few items and no pictures. Throws like {@link #open}. */
  static boolean hasFewRows(byte[] body, int most) {
    try {
      long items = checkAndCount(new ByteArrayInputStream(body));
      try (JsonParser json = Json.parser(new ByteArrayInputStream(body))) {
        return items <= most && !enterList(json).equals("pictures");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long checkAndCount(InputStream body) throws IOException {
    try (body;
        JsonParser json = Json.parser(body)) {
      var _ = enterList(json);
      long items = 0;
      for (; json.nextToken() != JsonToken.END_ARRAY; items++) {
        json.skipChildren();
      }
      boolean closed =
          json.getParsingContext().inRoot() || json.nextToken() == JsonToken.END_OBJECT;
      if (!closed || json.nextToken() != null) {
        throw refused(FORM + ", and nothing else.", null);
      }
      return items;
    } catch (JsonProcessingException | CharConversionException e) {
      throw refused(
          "The body is not valid JSON"
              + RequestJsonReader.locationOf(e)
              + "."
              + RequestJsonReader.hint(e),
          e);
    }
  }

  /** Moves to the beginning of the list and returns its name. */
  private static String enterList(JsonParser json) throws IOException {
    if (json.nextToken() == JsonToken.START_ARRAY) {
      return "rows";
    }
    if (json.currentToken() != JsonToken.START_OBJECT || json.nextToken() != JsonToken.FIELD_NAME) {
      throw refused(FORM + ".", null);
    }
    String name = json.currentName();
    if (!LISTS.contains(name) || json.nextToken() != JsonToken.START_ARRAY) {
      throw refused(FORM + ".", null);
    }
    return name;
  }

  Items toItems() {
    return new Items.Listed(
        switch (list) {
          case "rows" -> Item.Row.class;
          case "items" -> Item.Values.class;
          default -> Item.Picture.class;
        },
        this);
  }

  @Override
  public Optional<ReadItem> next() throws IOException {
    if (json.nextToken() == JsonToken.END_ARRAY) {
      return Optional.empty();
    }
    long start = position();
    JsonNode element = json.readValueAsTree();
    long bytes = (position() - start) * (element.isTextual() ? 1 : TREE_BYTES_PER_BYTE);
    return Optional.of(new ReadItem(Integer.toString(++count), bytes, () -> item(element)));
  }

  /** The parser counts bytes for UTF-8, and characters for other encodings. */
  private long position() {
    return Math.max(json.currentLocation().getByteOffset(), json.currentLocation().getCharOffset());
  }

  private Item item(JsonNode element) {
    if (list.equals("pictures")) {
      return picture(element);
    }
    String field = list.equals("rows") ? "row" : "item";
    byte[] request = Json.bytes(Map.of(field, element));
    return JsonItem.of(RequestJsonReader.read(request, ItemRequest.class), request);
  }

  private Item picture(JsonNode element) {
    if (!element.isTextual()) {
      throw refused("A picture must be the text of its file in base64.", null);
    }
    String text = element.textValue();
    // Browsers put the media type in front: data:image/png;base64,
    String base64 = text.startsWith("data:") ? text.substring(text.indexOf(',') + 1) : text;
    return Item.Picture.of(decode(base64), query.invert(), query.fit());
  }

  private static byte[] decode(String base64) {
    try {
      return Base64.getMimeDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      throw refused("The picture is not valid base64.", e);
    }
  }

  private static TrainyardException refused(String sentence, @Nullable Throwable cause) {
    return new TrainyardException(ErrorCode.INVALID_REQUEST, sentence, cause);
  }

  @Override
  public void close() throws IOException {
    json.close();
  }
}
