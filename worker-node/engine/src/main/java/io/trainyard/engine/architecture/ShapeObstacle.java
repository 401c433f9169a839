package io.trainyard.engine.architecture;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;

/**
 * Why a network cannot take items of a shape.
 *
 * @param sentence for users
 * @param coded the same for other languages
 */
public record ShapeObstacle(String sentence, CodedReason coded) {
  /** With the sentence that the catalogue has for the code. */
  public static ShapeObstacle of(CodedReason coded, Object... details) {
    return new ShapeObstacle(coded.sentence(details), coded);
  }

  public static ShapeObstacle of(String sentence, ReasonCode code, Object... values) {
    return new ShapeObstacle(sentence, CodedReason.of(code, values));
  }
}
