package io.trainyard.engine.export;

/** How one model is used without Trainyard, as far as that depends on its kind of data. */
public interface KindExport {
  /**
   * Has {@code README.md} for the file of a model without an embedding. If that includes {@code
   * program.md}, it also has {@code Dl4jProgram.java} and the values {@code arguments} and {@code
   * printedFor}.
   */
  Templates readme();

  /**
   * The inputs of the model's ONNX graph.
   *
   * @throws OnnxRefusedException if models of this kind cannot be exported to ONNX
   */
  OnnxInputs onnx();
}
