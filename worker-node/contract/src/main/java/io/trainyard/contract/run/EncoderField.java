package io.trainyard.contract.run;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes encoders of series and of sounds into JSON fields of their own. Version 0.2.0 keeps a
 * field that it does not know, but an unknown {@code encoder} would make all lists of runs
 * unreadable.
 */
final class EncoderField extends JsonSerializer<Map<String, Object>> {
  /** The key of the hyperparameter that a field holds. */
  static String key(String field) {
    boolean encoder =
        Stream.of(Encoder.Input.values()).map(EncoderField::of).anyMatch(field::equals);
    return encoder ? HyperparameterCatalog.ENCODER.key() : field;
  }

  private static String of(Encoder.Input input) {
    return switch (input) {
      case PICTURES, TEXTS -> HyperparameterCatalog.ENCODER.key();
      case SERIES -> "forecaster";
      case SOUNDS -> "soundEncoder";
    };
  }

  @Override
  public void serialize(Map<String, Object> values, JsonGenerator json, SerializerProvider provider)
      throws IOException {
    for (Map.Entry<String, Object> entry : values.entrySet()) {
      String field =
          Encoder.find(entry.getValue().toString())
              .filter(unused -> entry.getKey().equals(HyperparameterCatalog.ENCODER.key()))
              .map(encoder -> of(encoder.input()))
              .orElse(entry.getKey());
      provider.defaultSerializeField(field, entry.getValue(), json);
    }
  }
}
