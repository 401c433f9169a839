package io.trainyard.engine.graph;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.AttributeProto.AttributeType;
import onnx.Onnx.GraphProto;
import org.nd4j.shade.protobuf.ByteString;
import org.nd4j.shade.protobuf.UnknownFieldSet;

/** Creates the attributes of ONNX nodes. */
public final class OnnxAttribute {
  private OnnxAttribute() {}

  /** Avoids {@code setI}, which omits a 0, so that readers would use the attribute's default. */
  public static AttributeProto of(String name, long value) {
    UnknownFieldSet.Field integer = UnknownFieldSet.Field.newBuilder().addVarint(value).build();
    UnknownFieldSet fields =
        UnknownFieldSet.newBuilder().addField(AttributeProto.I_FIELD_NUMBER, integer).build();
    return named(name, AttributeType.INT).setUnknownFields(fields).build();
  }

  public static AttributeProto of(String name, long[] values) {
    AttributeProto.Builder attribute = named(name, AttributeType.INTS);
    LongStream.of(values).forEach(attribute::addInts);
    return attribute.build();
  }

  public static AttributeProto of(String name, List<String> values) {
    Map<String, ByteString> same = new HashMap<>();
    List<ByteString> texts =
        values.stream()
            .map(value -> same.computeIfAbsent(value, ByteString::copyFromUtf8))
            .toList();
    return named(name, AttributeType.STRINGS).addAllStrings(texts).build();
  }

  public static AttributeProto of(String name, String value) {
    return named(name, AttributeType.STRING).setS(ByteString.copyFromUtf8(value)).build();
  }

  static AttributeProto of(String name, GraphProto value) {
    return named(name, AttributeType.GRAPH).setG(value).build();
  }

  public static AttributeProto ofFloats(String name, int count, IntToDoubleFunction value) {
    AttributeProto.Builder attribute = named(name, AttributeType.FLOATS);
    IntStream.range(0, count).forEach(i -> attribute.addFloats((float) value.applyAsDouble(i)));
    return attribute.build();
  }

  /** The value must not be 0, which protobuf would omit. */
  public static AttributeProto ofFloat(String name, float value) {
    return named(name, AttributeType.FLOAT).setF(value).build();
  }

  private static AttributeProto.Builder named(String name, AttributeType type) {
    return AttributeProto.newBuilder().setName(name).setType(type);
  }
}
