package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.journal.StreamPosition;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a run.
 *
 * @param number number of the attempt, from 1
 * @param outcome OPEN or OWNED, or how the attempt ended: SUCCEEDED, FAILED, CANCELLED, PAUSED,
 *     LOST, DECLINED, EXPIRED or HANDED_OVER
 * @param resumedFrom iteration of the checkpoint it started from; 0 if it started from the
 *     beginning, null before it started
 * @param lastIteration last iteration that the attempt reported
 * @param metrics position in the metrics topic before its first metric; null before it started
 * @param logs position in the logs topic before its first log line; null before it started
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AttemptView(
    int number,
    @Nullable String worker,
    String outcome,
    @Nullable String why,
    Instant openedAt,
    @Nullable Instant startedAt,
    @Nullable Instant endedAt,
    @Nullable Long resumedFrom,
    @Nullable Long lastIteration,
    @Nullable StreamPosition metrics,
    @Nullable StreamPosition logs) {
  /** Returns whether it ended because its worker stopped answering. */
  public boolean wasLost() {
    return outcome.equals("LOST");
  }

  public boolean wasCancelled() {
    return outcome.equals("CANCELLED");
  }
}
