package io.trainyard.node.worker.training;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** The checkpoint or model that a run was submitted with is damaged, missing or of another kind. */
final class UnusableStartingStateException extends TrainyardException {
  private static final long serialVersionUID = 1L;

  UnusableStartingStateException(TrainyardException cause) {
    super(
        ErrorCode.INTERNAL,
        "The checkpoint or model that the run should start from cannot be used. "
            + cause.problem().detail(),
        cause);
  }
}
