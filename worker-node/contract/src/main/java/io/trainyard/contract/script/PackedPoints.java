package io.trainyard.contract.script;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.util.AbstractSequentialList;
import java.util.Collections;
import java.util.List;
import java.util.ListIterator;

/**
 * Immutable points that stay in their {@link PointColumns}, so that passing them on costs almost
 * nothing. Each iteration unpacks them anew, and throws INVALID_REQUEST if they are damaged.
 *
 * <p>{@link Json#compact} writes points as a string with these bytes in base64. All other JSON has
 * an array, as has all that version 0.7.0 stored.
 */
public final class PackedPoints extends AbstractSequentialList<ScriptPoint> {
  private final byte[] columns;
  private final int size;

  private PackedPoints(byte[] columns, int size) {
    this.columns = columns;
    this.size = size;
  }

  /** Returns a packed copy, or a plain one if there are no points or too many. */
  public static List<ScriptPoint> of(List<ScriptPoint> points) {
    return points instanceof PackedPoints || points.isEmpty() || !PointColumns.fit(points)
        ? copyOf(points)
        : new PackedPoints(PointColumns.write(points), points.size());
  }

  /** As {@link List#copyOf}, but packed points stay packed. */
  static List<ScriptPoint> copyOf(List<ScriptPoint> points) {
    return points instanceof PackedPoints ? points : List.copyOf(points);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public ListIterator<ScriptPoint> listIterator(int index) {
    try {
      return Collections.unmodifiableList(PointColumns.read(columns)).listIterator(index);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "Packed points are damaged or too many.", e);
    }
  }

  static final class Writer extends JsonSerializer<List<ScriptPoint>> {
    @Override
    public void serialize(List<ScriptPoint> points, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      if (Json.isCompact(provider) && of(points) instanceof PackedPoints packed) {
        json.writeBinary(packed.columns);
      } else {
        provider.defaultSerializeValue(points.toArray(ScriptPoint[]::new), json);
      }
    }
  }

  static final class Reader extends JsonDeserializer<List<ScriptPoint>> {
    @Override
    public List<ScriptPoint> deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      if (!json.hasToken(JsonToken.VALUE_STRING)) {
        return List.of(context.readValue(json, ScriptPoint[].class));
      }
      byte[] columns = json.getBinaryValue();
      try {
        return new PackedPoints(columns, PointColumns.count(columns));
      } catch (IOException e) {
        throw JsonMappingException.from(json, "packed points are damaged or too many", e);
      }
    }
  }
}
