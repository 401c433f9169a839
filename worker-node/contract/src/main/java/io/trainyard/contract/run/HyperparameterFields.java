package io.trainyard.contract.run;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Writes the newer options of older hyperparameters into JSON fields of their own. Released clients
 * keep a field that they do not know, but an unknown option in a known field would make all lists
 * of runs unreadable for them.
 */
final class HyperparameterFields extends JsonSerializer<Map<String, Object>> {
  private record Field(String name, String key, Predicate<Object> holds) {}

  private static final List<Field> FIELDS =
      List.of(
          ofEncoders("forecaster", Encoder.Input.SERIES),
          ofEncoders("soundEncoder", Encoder.Input.SOUNDS),
          new Field("newerOptimizer", "optimizer", "muon"::equals),
          new Field("newerSchedule", "schedule", "linear"::equals));

  private static Field ofEncoders(String name, Encoder.Input input) {
    return new Field(
        name,
        "encoder",
        value ->
            Encoder.find(value.toString()).filter(found -> found.input() == input).isPresent());
  }

  /** The key of the hyperparameter that a field holds. */
  static String key(String field) {
    return FIELDS.stream()
        .filter(own -> own.name().equals(field))
        .map(Field::key)
        .findFirst()
        .orElse(field);
  }

  private static String field(String key, Object value) {
    return FIELDS.stream()
        .filter(own -> own.key().equals(key) && own.holds().test(value))
        .map(Field::name)
        .findFirst()
        .orElse(key);
  }

  @Override
  public void serialize(Map<String, Object> values, JsonGenerator json, SerializerProvider provider)
      throws IOException {
    for (Map.Entry<String, Object> entry : values.entrySet()) {
      provider.defaultSerializeField(
          field(entry.getKey(), entry.getValue()), entry.getValue(), json);
    }
  }
}
