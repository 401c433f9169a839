package io.trainyard.engine.export;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** Thrown if the models of a kind of data cannot be exported to ONNX. */
public final class OnnxRefusedException extends TrainyardException {
  /** The sentence is shown to the user. */
  public OnnxRefusedException(String sentence) {
    super(ErrorCode.INVALID_REQUEST, sentence);
  }
}
