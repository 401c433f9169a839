package io.trainyard.engine.onnx;

import java.util.List;
import java.util.stream.LongStream;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.AttributeProto.AttributeType;
import org.nd4j.shade.protobuf.ByteString;
import org.nd4j.shade.protobuf.UnknownFieldSet;

/** Creates the attributes of nodes. */
final class OnnxAttribute {
  private OnnxAttribute() {}

  /** Not {@code setI}, which omits a 0: readers could then use the attribute's default. */
  static AttributeProto of(String name, long value) {
    UnknownFieldSet.Field integer = UnknownFieldSet.Field.newBuilder().addVarint(value).build();
    UnknownFieldSet fields =
        UnknownFieldSet.newBuilder().addField(AttributeProto.I_FIELD_NUMBER, integer).build();
    return named(name, AttributeType.INT).setUnknownFields(fields).build();
  }

  static AttributeProto of(String name, long[] values) {
    return named(name, AttributeType.INTS)
        .addAllInts(LongStream.of(values).boxed().toList())
        .build();
  }

  static AttributeProto of(String name, List<String> values) {
    List<ByteString> texts = values.stream().map(ByteString::copyFromUtf8).toList();
    return named(name, AttributeType.STRINGS).addAllStrings(texts).build();
  }

  private static AttributeProto.Builder named(String name, AttributeType type) {
    return AttributeProto.newBuilder().setName(name).setType(type);
  }
}
