package io.trainyard.engine.model;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.ShapeObstacle;

/** Signals that a type of model cannot take items of a shape. The message says why. */
public final class UnsupportedShapeException extends TrainyardException {
  private static final long serialVersionUID = 1L;

  private final transient ShapeObstacle obstacle;

  public UnsupportedShapeException(ModelType model, ItemShape shape, ShapeObstacle obstacle) {
    super(
        Problem.of(
                ErrorCode.UNSUPPORTED_SHAPE,
                model + " cannot take items of " + shape + ": " + obstacle.sentence())
            .withReason(obstacle.coded()),
        null);
    this.obstacle = obstacle;
  }

  /** Returns the reason as a code, which can be worded in other languages. */
  public CodedReason codedReason() {
    return obstacle.coded();
  }
}
