package io.trainyard.node.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.data.kind.Item;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Keeps how the values of an item were nested, which {@link ItemRequest} forgets. */
public final class JsonItem {
  private JsonItem() {}

  public static Item of(ItemRequest request, byte[] json) {
    Item item = Item.of(request);
    return item instanceof Item.Values flat ? new Item.Values(flat.values(), lists(json)) : item;
  }

  private static int lists(byte[] body) {
    try (JsonParser json = Json.parser(new ByteArrayInputStream(body))) {
      JsonToken token = json.nextToken();
      // The values are the only list of such a request.
      while (token != null && token != JsonToken.START_ARRAY) {
        token = json.nextToken();
      }
      int lists = 0;
      for (; json.nextToken() == JsonToken.START_ARRAY; lists++) {
        json.skipChildren();
      }
      return lists;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
