package io.trainyard.engine.architecture;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;

/**
 * The reason why a network cannot take items of a shape.
 *
 * @param sentence the reason in English
 * @param coded the reason as a code, which can be worded in other languages
 */
public record ShapeObstacle(String sentence, CodedReason coded) {
  /** Creates an obstacle with the catalogue's sentence for the code. */
  public static ShapeObstacle of(CodedReason coded, Object... details) {
    return new ShapeObstacle(coded.sentence(details), coded);
  }

  public static ShapeObstacle of(String sentence, ReasonCode code, Object... values) {
    return new ShapeObstacle(sentence, CodedReason.of(code, values));
  }
}
