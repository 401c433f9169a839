package io.trainyard.data.picture;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.picture.file.UnreadablePictureException;

/** A picture sent for a prediction is invalid or not supported. */
public final class InvalidPictureException extends TrainyardException {
  InvalidPictureException(UnreadablePictureException why) {
    super(problem(why), why);
  }

  private static Problem problem(UnreadablePictureException why) {
    String fault = String.valueOf(why.getMessage());
    Problem problem = Problem.of(ErrorCode.INVALID_ITEM, "The picture " + fault + ".");
    return why.isTranslatable()
        ? problem.withReason(CodedReason.of(ReasonCode.INVALID_PICTURE, fault))
        : problem;
  }
}
