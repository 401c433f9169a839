package io.trainyard.node.live;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run has entered another state, or is in it for another reason.
 *
 * @param offset of the journal event that caused the change
 * @param at when that event was appended
 * @param result of a run that has succeeded
 */
public record RunStateChange(long offset, Instant at, Body state, @Nullable RunResult result) {

  /**
   * The data of a {@code state} event.
   *
   * @param resumedFrom for a running run, the iteration at which the attempt started; 0 for a new
   *     training
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Body(
      String runId,
      RunState state,
      String reason,
      int attempt,
      @Nullable String worker,
      @Nullable Long resumedFrom,
      Instant since,
      @Nullable RunError error) {}
}
