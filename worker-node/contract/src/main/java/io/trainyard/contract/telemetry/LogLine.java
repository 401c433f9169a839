package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A structured log line of a node. It belongs to a run if {@code runId} is set.
 *
 * @param level ERROR, WARN, INFO or DEBUG
 * @param sequence number of the line within its attempt, or within the node's process if it belongs
 *     to no run; from 1
 * @param message raw text; anyone who displays it must remove control characters
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LogLine(
    String nodeId,
    @Nullable String runId,
    @Nullable Integer attempt,
    long sequence,
    String level,
    String logger,
    String message,
    Instant at) {

  /** Returns a copy that belongs to another run. */
  public LogLine ofRun(String other) {
    return new LogLine(nodeId, other, attempt, sequence, level, logger, message, at);
  }
}
