package io.trainyard.system.script.events;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.trainyard.system.script.events.ProtoMessage.NumberReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A {@code tensorflow.TensorProto}. */
record Tensor(ProtoMessage message) {
  private static final int DTYPE = 1;
  private static final int SHAPE = 2;
  private static final int CONTENT = 4;
  private static final int FLOAT_VAL = 5;
  private static final int DOUBLE_VAL = 6;
  private static final int INT_VAL = 7;
  private static final int STRING_VAL = 8;
  private static final int INT64_VAL = 10;
  private static final int SHAPE_DIM = 2;
  private static final int DIM_SIZE = 1;

  private static final int DT_FLOAT = 1;
  private static final int DT_DOUBLE = 2;
  private static final int DT_INT32 = 3;
  private static final int DT_INT64 = 9;

  /** Returns the double with the float's shortest digits: 0.1, not 0.10000000149011612. */
  static double widened(float value) {
    return Double.parseDouble(Float.toString(value));
  }

  double scalar() throws IOException {
    double[] numbers = numbers();
    if (numbers.length != 1) {
      throw new InvalidProtocolBufferException("A scalar must be one number.");
    }
    return numbers[0];
  }

  double[] numbers() throws IOException {
    NumberReader float32 = in -> widened(in.readFloat());
    return switch ((int) message.int64(DTYPE)) {
      case DT_FLOAT -> numbers(FLOAT_VAL, float32, float32);
      case DT_DOUBLE ->
          numbers(DOUBLE_VAL, CodedInputStream::readDouble, CodedInputStream::readDouble);
      case DT_INT32 ->
          numbers(INT_VAL, CodedInputStream::readInt32, CodedInputStream::readSFixed32);
      case DT_INT64 ->
          numbers(INT64_VAL, in -> (double) in.readInt64(), in -> (double) in.readSFixed64());
      default -> throw new InvalidProtocolBufferException("A tensor holds no numbers.");
    };
  }

  private double[] numbers(int field, NumberReader listed, NumberReader raw) throws IOException {
    return message.has(CONTENT) ? message.numbers(CONTENT, raw) : message.numbers(field, listed);
  }

  List<byte[]> byteStrings() {
    return message.byteStrings(STRING_VAL);
  }

  /** Returns a line for each string, or for each row of a table, with tabs between its cells. */
  String text() throws IOException {
    List<ProtoMessage> dimensions = message.message(SHAPE).messages(SHAPE_DIM);
    long columns = dimensions.size() < 2 ? 1 : Math.max(1, dimensions.getLast().int64(DIM_SIZE));
    StringBuilder text = new StringBuilder();
    int index = 0;
    for (byte[] cell : byteStrings()) {
      if (index > 0) {
        text.append(index % columns == 0 ? '\n' : '\t');
      }
      text.append(new String(cell, StandardCharsets.UTF_8));
      index++;
    }
    return text.toString();
  }
}
