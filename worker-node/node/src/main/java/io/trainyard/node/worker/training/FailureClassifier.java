package io.trainyard.node.worker.training;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunError;
import io.trainyard.engine.model.UnsupportedShapeException;
import io.trainyard.node.dataset.loading.CorruptDatasetException;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a failure ends the run or only the attempt: errors in the user's input are
 * permanent, unavailable services are not.
 */
final class FailureClassifier {
  private static final Logger LOG = LoggerFactory.getLogger(FailureClassifier.class);

  private FailureClassifier() {}

  /** Whether another attempt would fail in the same way. */
  static boolean isPermanent(RuntimeException failure) {
    return failure instanceof CorruptDatasetException
        || failure instanceof UnsupportedShapeException
        || failure instanceof UnusableStartingStateException
        || (failure instanceof TrainyardException known && known.code().type() == ErrorType.USER);
  }

  static SessionOutcome classify(Throwable failure, long iteration) {
    if (failure instanceof CorruptDatasetException
        || failure instanceof UnsupportedShapeException) {
      return invalidData((TrainyardException) failure, iteration);
    }
    if (failure instanceof UnusableStartingStateException unusable) {
      return new SessionOutcome.PermanentFailure(
          new RunError(EndReasons.CORRUPT_CHECKPOINT, unusable.problem().detail()), iteration);
    }
    if (failure instanceof TrainyardException known) {
      return classifyByCode(known, iteration);
    }
    if (failure instanceof IOException) {
      return new SessionOutcome.TemporaryFailure(
          new RunError(EndReasons.OUTAGE, "The data cannot be read: " + failure.getMessage()),
          iteration);
    }
    LOG.error("the attempt failed unexpectedly", failure);
    if (failure instanceof OutOfMemoryError) {
      // ND4J reports exhausted memory outside the heap with this error; the JVM itself is fine.
      return new SessionOutcome.PermanentFailure(
          new RunError(
              EndReasons.OUT_OF_MEMORY,
              "The run needs more memory than the worker may use; a smaller batch size may help."),
          iteration);
    }
    return new SessionOutcome.TemporaryFailure(
        new RunError(EndReasons.INTERNAL, "The attempt failed unexpectedly: " + failure),
        iteration);
  }

  private static SessionOutcome invalidData(TrainyardException failure, long iteration) {
    String code =
        failure instanceof CorruptDatasetException
            ? EndReasons.CORRUPT_DATASET
            : EndReasons.UNSUPPORTED_SHAPE;
    return new SessionOutcome.PermanentFailure(
        new RunError(code, failure.problem().detail()), iteration);
  }

  private static SessionOutcome classifyByCode(TrainyardException failure, long iteration) {
    ErrorType type = failure.code().type();
    RunError error = new RunError(failure.code().name(), failure.problem().detail());
    if (type == ErrorType.USER) {
      return new SessionOutcome.PermanentFailure(error, iteration);
    }
    return new SessionOutcome.TemporaryFailure(
        type == ErrorType.EXTERNAL
            ? new RunError(EndReasons.OUTAGE, failure.problem().detail())
            : error,
        iteration);
  }
}
