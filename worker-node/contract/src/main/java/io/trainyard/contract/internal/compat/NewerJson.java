package io.trainyard.contract.internal.compat;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.impl.SimpleBeanPropertyFilter;
import com.fasterxml.jackson.databind.ser.impl.SimpleFilterProvider;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.score.Estimate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/**
 * The JSON codec of clients, which also reads what a newer master sends: {@link PartialReader} puts
 * stand-ins in place of unknown values, and {@link AsSent} keeps the originals. Nodes must not use
 * it, since they would act on the stand-ins. Thread-safe.
 */
public final class NewerJson {
  private static final String FILTER = "asSent";
  private static final JsonMapper MAPPER =
      Json.rebuild()
          .addMixIn(Record.class, WrittenAsSent.class)
          .addMixIn(Estimate.class, WithKnownMetric.class)
          .filterProvider(new SimpleFilterProvider().addFilter(FILTER, new SentFields()))
          .build();
  private static final PartialReader PARTS = new PartialReader(MAPPER);

  private NewerJson() {}

  /** Fails only for JSON that is no such type in any version. */
  public static <T> T read(byte[] json, Class<T> type) throws IOException {
    try {
      T whole = MAPPER.readValue(json, type);
      if (whole != null && Complete.lacks(whole).isEmpty()) {
        return whole;
      }
    } catch (JsonProcessingException | IllegalArgumentException newer) {
      // Only the slower reading in parts can tell newer JSON from wrong JSON.
    }
    return read(MAPPER.readTree(json), type);
  }

  public static <T> T read(JsonNode json, Class<T> type) throws IOException {
    return type.cast(PARTS.read(json, MAPPER.constructType(type)));
  }

  /** Returns whether the JSON names a constant or a subtype that this version lacks. */
  public static boolean isUnknown(JsonNode json, Class<?> type) {
    return PARTS.isUnknown(json, MAPPER.constructType(type));
  }

  /** Gives a derived record the unknown word that the source has in a field of the same name. */
  public static <T extends Record> T withWordOf(Object source, String field, T derived) {
    AsSent.unknown(source, field)
        .ifPresent(
            word ->
                new AsSent(MAPPER.<ObjectNode>valueToTree(derived).put(field, word), Set.of(field))
                    .keepFor(derived));
    return derived;
  }

  /** Like {@link Json#text}, but with the original values in place of stand-ins. */
  public static String text(Object value) {
    try {
      return new String(MAPPER.writeValueAsBytes(value), StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot be written as JSON: " + value.getClass(), e);
    }
  }

  @JsonFilter(FILTER)
  private interface WrittenAsSent {}

  @JsonDeserialize(converter = KnownMetric.class)
  private interface WithKnownMetric {}

  /** An estimate names its metric in a text, so only its score finds out that it is unknown. */
  static final class KnownMetric extends StdConverter<Estimate, Estimate> {
    @Override
    public Estimate convert(Estimate estimate) {
      var unused = estimate.score();
      return estimate;
    }
  }

  /** Writes all fields that were sent in place of the first component, and no other component. */
  private static final class SentFields extends SimpleBeanPropertyFilter {
    @Override
    public void serializeAsField(
        Object record, JsonGenerator json, SerializerProvider provider, PropertyWriter field)
        throws Exception {
      AsSent sent = AsSent.of(record).orElse(null);
      if (sent == null) {
        super.serializeAsField(record, json, provider, field);
      } else if (field.getName().equals(record.getClass().getRecordComponents()[0].getName())) {
        for (Map.Entry<String, JsonNode> original : sent.json().properties()) {
          provider.defaultSerializeField(original.getKey(), original.getValue(), json);
        }
      }
    }
  }
}
