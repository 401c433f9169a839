package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.nio.ByteBuffer;

/** {@link Json#compact} writes these numbers as bytes in base64, because digits take far longer. */
final class PackedNumbers {
  private PackedNumbers() {}

  static final class Writer extends JsonSerializer<double[]> {
    @Override
    public void serialize(double[] numbers, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      if (Json.isCompact(provider)) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Double.BYTES);
        bytes.asDoubleBuffer().put(numbers);
        json.writeBinary(bytes.array());
      } else {
        json.writeArray(numbers, 0, numbers.length);
      }
    }
  }

  static final class Reader extends JsonDeserializer<double[]> {
    @Override
    public double[] deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      if (!json.hasToken(JsonToken.VALUE_STRING)) {
        return context.readValue(json, double[].class);
      }
      ByteBuffer bytes = ByteBuffer.wrap(json.getBinaryValue());
      double[] numbers = new double[bytes.remaining() / Double.BYTES];
      bytes.asDoubleBuffer().get(numbers);
      return numbers;
    }
  }
}
