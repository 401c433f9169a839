package io.trainyard.contract.run;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.util.Map;

/**
 * Writes an encoder of series into the JSON field {@code forecaster}. Version 0.2.0 keeps a field
 * that it does not know, but an unknown {@code encoder} would make all lists of runs unreadable.
 */
final class ForecasterField extends JsonSerializer<Map<String, Object>> {
  private static final String NAME = "forecaster";

  /** The key of the hyperparameter that a field holds. */
  static String key(String field) {
    return field.equals(NAME) ? HyperparameterCatalog.ENCODER.key() : field;
  }

  @Override
  public void serialize(Map<String, Object> values, JsonGenerator json, SerializerProvider provider)
      throws IOException {
    for (Map.Entry<String, Object> entry : values.entrySet()) {
      boolean forecasts =
          entry.getKey().equals(key(NAME))
              && Encoder.find(entry.getValue().toString()).filter(Encoder::forecasts).isPresent();
      provider.defaultSerializeField(forecasts ? NAME : entry.getKey(), entry.getValue(), json);
    }
  }
}
