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

  /** Returns whether another attempt would fail in the same way. */
  static boolean isPermanent(Throwable failure) {
    return failure instanceof CorruptDatasetException
        || failure instanceof UnsupportedShapeException
        || (failure instanceof UnsuitableWorkerException worker && worker.endsRun())
        || failure instanceof UnusableStartingStateException
        // ND4J reports exhausted memory outside the heap with this error; the JVM itself is fine.
        || failure instanceof OutOfMemoryError
        || (failure instanceof TrainyardException known && known.code().type() == ErrorType.USER);
  }

  static SessionOutcome classify(Throwable failure, long iteration) {
    return isPermanent(failure)
        ? new SessionOutcome.PermanentFailure(errorOf(failure), iteration)
        : new SessionOutcome.TemporaryFailure(errorOf(failure), iteration);
  }

  private static RunError errorOf(Throwable failure) {
    if (failure instanceof TrainyardException known) {
      return RunError.of(codeOf(known), known.problem().detail());
    }
    if (failure instanceof IOException) {
      return RunError.of(EndReasons.OUTAGE, "The data cannot be read: " + failure.getMessage());
    }
    LOG.error("the attempt failed unexpectedly", failure);
    return failure instanceof OutOfMemoryError
        ? RunError.of(
            EndReasons.OUT_OF_MEMORY,
            "The run needs more memory than the worker may use; a smaller batch size may help.")
        : RunError.of(EndReasons.INTERNAL, "The attempt failed unexpectedly: " + failure);
  }

  private static String codeOf(TrainyardException failure) {
    return switch (failure) {
      case CorruptDatasetException _ -> EndReasons.CORRUPT_DATASET;
      case UnsupportedShapeException _ -> EndReasons.UNSUPPORTED_SHAPE;
      case UnusableStartingStateException _ -> EndReasons.CORRUPT_CHECKPOINT;
      default ->
          failure.code().type() == ErrorType.EXTERNAL ? EndReasons.OUTAGE : failure.code().name();
    };
  }
}
