package io.trainyard.engine.graph;

import onnx.Onnx.TensorProto.DataType;

/** The element types of tensors, with their codes in ONNX. */
public enum TensorType {
  FLOAT(DataType.FLOAT_VALUE),
  UINT8(DataType.UINT8_VALUE),
  INT64(DataType.INT64_VALUE),
  STRING(DataType.STRING_VALUE),
  DOUBLE(DataType.DOUBLE_VALUE),
  BOOL(DataType.BOOL_VALUE);

  private final int code;

  TensorType(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}
