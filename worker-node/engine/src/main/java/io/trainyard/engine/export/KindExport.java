package io.trainyard.engine.export;

/** The part of a model's export that depends on its kind of data. */
public interface KindExport {
  /**
   * Returns templates with {@code README.md} for the file of a model without an embedding. If that
   * includes {@code program.md}, they also have {@code Dl4jProgram.java} and the values {@code
   * arguments} and {@code printedFor}.
   */
  Templates readme();

  /**
   * Returns the inputs of the model's ONNX graph.
   *
   * @throws OnnxRefusedException if models of this kind cannot be exported to ONNX
   */
  OnnxInputs onnx();
}
