package io.trainyard.store.table;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

public final class StoredJson {
  private StoredJson() {}

  public static String compact(Object value) {
    return new String(Json.compact(value), StandardCharsets.UTF_8);
  }

  /** Throws INTERNAL if the text is no such value. */
  public static <T> T read(@Nullable String json, Class<T> type) {
    try {
      return Json.read(Objects.requireNonNullElse(json, "").getBytes(StandardCharsets.UTF_8), type);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "A stored %s cannot be read.".formatted(type.getSimpleName()), e);
    }
  }
}
