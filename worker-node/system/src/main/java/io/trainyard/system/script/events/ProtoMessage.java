package io.trainyard.system.script.events;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * A view of a Protocol Buffers message whose fields are asked for by number. TensorFlow's generated
 * classes come only together with its native bindings. A missing field has its default value.
 */
final class ProtoMessage {
  /** Bounds the memory that a damaged message can take. */
  private static final int MAX_ELEMENTS = 1_000_000;

  /** Reads one element of a repeated field. */
  interface NumberReader {
    double read(CodedInputStream in) throws IOException;
  }

  private record Field(int number, int offset, int length) {}

  private final byte[] bytes;
  private final List<Field> fields = new ArrayList<>();

  ProtoMessage(byte[] bytes) throws IOException {
    this(bytes, 0, bytes.length);
  }

  private ProtoMessage(byte[] bytes, int offset, int length) throws IOException {
    this.bytes = bytes;
    CodedInputStream in = CodedInputStream.newInstance(bytes, offset, length);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int start;
      if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        int size = in.readRawVarint32();
        start = in.getTotalBytesRead();
        in.skipRawBytes(size);
      } else {
        start = in.getTotalBytesRead();
        if (!in.skipField(tag)) {
          throw new InvalidProtocolBufferException("A group ends that has not begun.");
        }
      }
      requireRoom(fields.size());
      int number = WireFormat.getTagFieldNumber(tag);
      fields.add(new Field(number, offset + start, in.getTotalBytesRead() - start));
    }
  }

  boolean has(int number) {
    return last(number).number() == number;
  }

  long int64(int number) throws IOException {
    return has(number) ? input(last(number)).readInt64() : 0;
  }

  float float32(int number) throws IOException {
    return has(number) ? input(last(number)).readFloat() : 0;
  }

  double float64(int number) throws IOException {
    return has(number) ? input(last(number)).readDouble() : 0;
  }

  String string(int number) {
    Field field = last(number);
    return new String(bytes, field.offset(), field.length(), StandardCharsets.UTF_8);
  }

  ProtoMessage message(int number) throws IOException {
    Field field = last(number);
    return new ProtoMessage(bytes, field.offset(), field.length());
  }

  List<ProtoMessage> messages(int number) throws IOException {
    List<ProtoMessage> messages = new ArrayList<>();
    for (Field field : fields) {
      if (field.number() == number) {
        messages.add(new ProtoMessage(bytes, field.offset(), field.length()));
      }
    }
    return messages;
  }

  List<byte[]> byteStrings(int number) {
    return fields.stream()
        .filter(field -> field.number() == number)
        .map(field -> Arrays.copyOfRange(bytes, field.offset(), field.offset() + field.length()))
        .toList();
  }

  /** Returns the elements of a repeated field, packed or not. */
  double[] numbers(int number, NumberReader reader) throws IOException {
    DoubleStream.Builder numbers = DoubleStream.builder();
    int count = 0;
    for (Field field : fields) {
      if (field.number() == number) {
        for (CodedInputStream in = input(field); !in.isAtEnd(); ) {
          requireRoom(count++);
          numbers.add(reader.read(in));
        }
      }
    }
    return numbers.build().toArray();
  }

  private Field last(int number) {
    for (int i = fields.size() - 1; i >= 0; i--) {
      if (fields.get(i).number() == number) {
        return fields.get(i);
      }
    }
    return new Field(0, 0, 0);
  }

  private CodedInputStream input(Field field) {
    return CodedInputStream.newInstance(bytes, field.offset(), field.length());
  }

  private static void requireRoom(int elements) throws InvalidProtocolBufferException {
    if (elements >= MAX_ELEMENTS) {
      throw new InvalidProtocolBufferException("A message has too many elements.");
    }
  }
}
