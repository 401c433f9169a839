package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.telemetry.LogLine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a run or an attempt failed.
 *
 * @param code a stable code such as DIVERGED, CORRUPT_DATASET, UNSUPPORTED_SHAPE or WORKER_LOST
 * @param message one sentence for the user
 * @param lastLines the last 200 log lines of the last attempt, oldest first; only in the answer
 *     about a single run that was lost too often (POISON), and null if the lines cannot be read
 * @param codedReason the message as a code with values; null if {@code code} says all that is known
 *     as data, and in errors that earlier versions wrote
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunError(
    String code,
    String message,
    @Nullable List<LogLine> lastLines,
    @Nullable CodedReason codedReason) {
  /** The code of a run whose encoder could not be fetched. */
  public static final String WEIGHTS_UNAVAILABLE = "WEIGHTS_UNAVAILABLE";

  public RunError {
    lastLines = lastLines == null ? null : List.copyOf(lastLines);
  }

  public static RunError of(String code, String message) {
    return new RunError(code, message, null, null);
  }

  /** Returns a copy with the last log lines. */
  public RunError saying(List<LogLine> lines) {
    return new RunError(code, message, lines, codedReason);
  }
}
