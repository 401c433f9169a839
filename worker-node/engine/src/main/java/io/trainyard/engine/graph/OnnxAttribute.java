package io.trainyard.engine.graph;

import java.util.List;
import java.util.stream.LongStream;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.AttributeProto.AttributeType;
import org.nd4j.shade.protobuf.ByteString;
import org.nd4j.shade.protobuf.UnknownFieldSet;

/** Creates the attributes of nodes. */
public final class OnnxAttribute {
  private OnnxAttribute() {}

  /** Not {@code setI}, which omits a 0: readers could then use the attribute's default. */
  public static AttributeProto of(String name, long value) {
    UnknownFieldSet.Field integer = UnknownFieldSet.Field.newBuilder().addVarint(value).build();
    UnknownFieldSet fields =
        UnknownFieldSet.newBuilder().addField(AttributeProto.I_FIELD_NUMBER, integer).build();
    return named(name, AttributeType.INT).setUnknownFields(fields).build();
  }

  public static AttributeProto of(String name, long[] values) {
    return named(name, AttributeType.INTS)
        .addAllInts(LongStream.of(values).boxed().toList())
        .build();
  }

  public static AttributeProto of(String name, List<String> values) {
    List<ByteString> texts = values.stream().map(ByteString::copyFromUtf8).toList();
    return named(name, AttributeType.STRINGS).addAllStrings(texts).build();
  }

  public static AttributeProto of(String name, String value) {
    return named(name, AttributeType.STRING).setS(ByteString.copyFromUtf8(value)).build();
  }

  /** Not for 0, which would be omitted. */
  public static AttributeProto ofFloat(String name, float value) {
    return named(name, AttributeType.FLOAT).setF(value).build();
  }

  private static AttributeProto.Builder named(String name, AttributeType type) {
    return AttributeProto.newBuilder().setName(name).setType(type);
  }
}
