package io.trainyard.node.lookup;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;

public final class RunErrors {
  private RunErrors() {}

  public static TrainyardException of(ErrorCode code, String message, String runId) {
    return new TrainyardException(Problem.of(code, message, null, runId), null);
  }

  /** The id of the run is also the detail of the sentence. */
  public static TrainyardException of(ErrorCode code, CodedReason reason, String runId) {
    return new TrainyardException(
        Problem.of(code, reason.sentence(runId), null, runId).withReason(reason), null);
  }

  /** Refuses what only a model of Trainyard's own allows. */
  public static TrainyardException withoutModel(String scriptRunId) {
    return of(
        ErrorCode.MODEL_NOT_FOUND,
        "Run %s is that of a script, so it has neither a model nor a report. `trainyard files` downloads what it has saved."
            .formatted(scriptRunId),
        scriptRunId);
  }

  public static TrainyardException notFound(String runId) {
    return TrainyardException.of(
        ErrorCode.RUN_NOT_FOUND, CodedReason.of(ReasonCode.UNKNOWN_RUN), Words.printable(runId));
  }

  public static TrainyardException outcomeUnknown(String runId, Throwable cause) {
    String message =
        "The journal did not acknowledge in time, so the outcome is unknown: ask again with the same Idempotency-Key, or look for run %s."
            .formatted(runId);
    return new TrainyardException(
        Problem.of(ErrorCode.OUTCOME_UNKNOWN, message, null, runId), cause);
  }
}
