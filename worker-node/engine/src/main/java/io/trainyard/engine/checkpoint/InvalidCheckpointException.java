package io.trainyard.engine.checkpoint;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a checkpoint is invalid or belongs to another training. None of it has been used.
 */
public final class InvalidCheckpointException extends TrainyardException {
  public InvalidCheckpointException(String fault) {
    this(fault, null);
  }

  public InvalidCheckpointException(String fault, @Nullable Throwable cause) {
    super(ErrorCode.INTERNAL, "The checkpoint " + fault + ".", cause);
  }
}
