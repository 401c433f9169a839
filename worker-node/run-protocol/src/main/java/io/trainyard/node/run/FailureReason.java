package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Why runs fail. Each error has a sentence and a code with the values in it. */
public final class FailureReason {
  private static final Set<String> LOST =
      Set.of(EndReasons.PROCESS_ENDED, EndReasons.NO_HEARTBEATS, EndReasons.WORKER_RESTARTED);

  private FailureReason() {}

  /**
   * The loss has become NaN or infinite, or has exploded; {@code kept} is the iteration of the
   * stored best network.
   */
  public static RunError diverged(double loss, long iteration, Optional<Long> kept, String remedy) {
    List<Object> values = new ArrayList<>(List.of(Double.toString(loss), iteration));
    kept.ifPresent(values::add);
    return new RunError(
        EndReasons.DIVERGED,
        "The loss became " + loss + " at iteration " + iteration + "; " + remedy,
        null,
        new CodedReason(ReasonCode.DIVERGED.name(), values));
  }

  /** Too many attempts in a row have failed. */
  static RunError noProgress(int attempts, String lastCode, String lastReason) {
    CodedReason last = CodedReason.of(ReasonCode.NO_PROGRESS, attempts, lastReason);
    return new RunError(
        EndReasons.POISON,
        last.sentence(),
        null,
        LOST.contains(lastCode) ? CodedReason.of(ReasonCode.WORKERS_LOST, attempts) : last);
  }

  /** Returns the reason for other languages; null if only the sentence explains it. */
  static @Nullable CodedReason coded(RunError error) {
    if (error.codedReason() != null) {
      return error.codedReason();
    }
    return switch (error.code()) {
      case EndReasons.OUT_OF_MEMORY -> CodedReason.of(ReasonCode.OUT_OF_MEMORY);
      case EndReasons.DIVERGED -> LegacyReasonParser.diverged(error.message());
      case EndReasons.POISON -> LegacyReasonParser.noProgress(error.message());
      default -> null;
    };
  }
}
