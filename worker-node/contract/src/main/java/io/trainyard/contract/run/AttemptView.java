package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.telemetry.Counting;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a run.
 *
 * @param number number of the attempt, from 1
 * @param outcome OPEN or OWNED, or how the attempt ended: SUCCEEDED, FAILED, CANCELLED, PAUSED,
 *     LOST, DECLINED, EXPIRED or HANDED_OVER
 * @param resumedFrom iteration of the checkpoint it started from; 0 if it started from the
 *     beginning, null before it started and for a later attempt of a script
 * @param lastIteration last iteration that the attempt reported; -1 if a resume has set it aside
 * @param metrics position in the metrics topic before its first metric; null before it started
 * @param logs position in the logs topic before its first log line; null before it started
 * @param places the workers of a script with ranks; else null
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
    @Nullable StreamPosition logs,
    @Nullable List<RankPlace> places) {
  /** Returns whether it ended because its worker stopped answering. */
  public boolean wasLost() {
    return outcome.equals("LOST");
  }

  public boolean wasCancelled() {
    return outcome.equals("CANCELLED");
  }

  /** Returns whether a script was resumed from an attempt before this one. */
  @JsonIgnore
  public boolean isSetAside() {
    return lastIteration != null && lastIteration == Counting.SET_ASIDE;
  }
}
