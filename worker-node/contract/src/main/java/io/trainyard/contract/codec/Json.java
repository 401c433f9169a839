package io.trainyard.contract.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON codec of all processes. Thread-safe. Its output contains no control characters, so it is
 * safe to print to a terminal. Instants are in ISO 8601. {@link #readStrict} rejects unknown fields
 * and is for requests; {@link #read} ignores them. Both read what released versions stored, through
 * {@link StoredJsonUpgrader}.
 */
public final class Json {
  private static final int MAX_DEPTH = 32;

  private static final JsonMapper LENIENT =
      JsonMapper.builder()
          .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
          .addModule(new JavaTimeModule())
          .addModule(new Jdk8Module())
          .addModule(new SimpleModule().setDeserializerModifier(new StoredJsonUpgrader()))
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .build();

  /** Readers are cached, because each inspects its type once, and a journal has 100,000 events. */
  private static final ClassValue<ObjectReader> READERS =
      new ClassValue<>() {
        @Override
        protected ObjectReader computeValue(Class<?> type) {
          return LENIENT.readerFor(type);
        }
      };

  private static final JsonMapper STRICT =
      LENIENT
          .rebuild()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  static {
    StreamReadConstraints limits =
        StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build();
    LENIENT.getFactory().setStreamReadConstraints(limits);
    STRICT.getFactory().setStreamReadConstraints(limits);
    LENIENT.getFactory().setCharacterEscapes(new JsonEscapes());
  }

  private static final ObjectWriter PLAIN = LENIENT.writer();
  private static final ObjectWriter COMPACT = PLAIN.withAttribute(Json.class, "compact");

  private Json() {}

  public static byte[] bytes(Object value) {
    return write(PLAIN, value);
  }

  /** As {@link #bytes}, but with the points of scripts packed. Not for what users read. */
  public static byte[] compact(Object value) {
    return write(COMPACT, value);
  }

  /** Tells a serializer whether it writes for {@link #compact}. */
  public static boolean isCompact(SerializerProvider provider) {
    return provider.getAttribute(Json.class) != null;
  }

  private static byte[] write(ObjectWriter writer, Object value) {
    try {
      return writer.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot be written as JSON: " + value.getClass(), e);
    }
  }

  public static String text(Object value) {
    return new String(bytes(value), java.nio.charset.StandardCharsets.UTF_8);
  }

  public static String pretty(Object value) {
    try {
      return LENIENT.writerWithDefaultPrettyPrinter().writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot be written as JSON: " + value.getClass(), e);
    }
  }

  /** Reads JSON from another process and ignores unknown fields. */
  public static <T> T read(byte[] json, Class<T> type) throws IOException {
    return READERS.get(type).readValue(json);
  }

  /** Reads a request; an unknown field, a wrong type or trailing content is an error. */
  public static <T> T readStrict(byte[] json, Class<T> type) throws IOException {
    return STRICT.readValue(json, type);
  }

  /** Reads a sequence of JSON values and keeps only one in memory at a time. */
  public static <T> MappingIterator<T> values(InputStream json, Class<T> type) throws IOException {
    return LENIENT.readerFor(type).readValues(json);
  }

  /** Parses JSON token by token; the caller closes the parser. */
  public static JsonParser parser(InputStream json) throws IOException {
    return LENIENT.createParser(json);
  }

  /**
   * Reads the elements of an array that is a field of the outermost object, one at a time.
   *
   * @param field name of the array
   */
  public static <T> MappingIterator<T> elements(InputStream json, String field, Class<T> type)
      throws IOException {
    JsonParser parser = LENIENT.createParser(json);
    parser.nextToken();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(field)) {
        parser.clearCurrentToken();
        return LENIENT.readerFor(type).readValues(parser);
      }
      parser.skipChildren();
    }
    throw new JsonParseException(parser, "There is no array " + field + ".");
  }

  /** Writes JSON in pieces. Its values do not flush the stream. */
  public static JsonGenerator generator(OutputStream out, boolean pretty) throws IOException {
    JsonGenerator generator = LENIENT.createGenerator(out);
    generator.disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM);
    return pretty ? generator.useDefaultPrettyPrinter() : generator;
  }

  public static JsonNode tree(byte[] json) throws IOException {
    return LENIENT.readTree(json);
  }

  /**
   * Escapes control characters, line separators and characters that change the direction of text,
   * in addition to JSON's own escapes. JSON can then be printed to a terminal unchanged, and its
   * reader still gets the original value.
   */
  private static final class JsonEscapes extends CharacterEscapes {
    private static final long serialVersionUID = 1;
    private static final int DELETE = 0x7f;

    private final int[] ascii = CharacterEscapes.standardAsciiEscapesForJSON();

    JsonEscapes() {
      ascii[DELETE] = ESCAPE_STANDARD;
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return ascii.clone();
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
      int type = Character.getType(character);
      boolean steers =
          type == Character.CONTROL
              || type == Character.FORMAT
              || type == Character.LINE_SEPARATOR
              || type == Character.PARAGRAPH_SEPARATOR;
      return steers ? new SerializedString(String.format("\\u%04x", character)) : null;
    }
  }
}
