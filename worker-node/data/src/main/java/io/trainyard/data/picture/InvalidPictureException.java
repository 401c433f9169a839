package io.trainyard.data.picture;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import org.jspecify.annotations.Nullable;

/** A picture sent for a prediction is invalid or not supported. */
public final class InvalidPictureException extends TrainyardException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param fault completes the sentence "The picture ..."
   */
  InvalidPictureException(String fault, @Nullable Throwable cause) {
    super(problem(fault), cause);
  }

  private static Problem problem(String fault) {
    Problem problem = Problem.of(ErrorCode.INVALID_ITEM, "The picture " + fault + ".");
    return ImportNote.find(fault).isPresent()
        ? problem.withReason(CodedReason.of(ReasonCode.INVALID_PICTURE, fault))
        : problem;
  }
}
