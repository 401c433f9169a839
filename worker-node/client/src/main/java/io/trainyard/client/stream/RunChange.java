package io.trainyard.client.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run has entered another state, or waits for another reason.
 *
 * @param reason a sentence for the user
 * @param error why the run failed, if it did
 * @param attempt number of the current attempt; 0 before the first
 * @param resumedFrom iteration of the checkpoint it started from; 0 if from the beginning, null
 *     before it started
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunChange(
    String runId,
    RunState state,
    @Nullable String reason,
    int attempt,
    @Nullable String worker,
    @Nullable Long resumedFrom,
    @Nullable Instant since,
    @Nullable RunError error) {
  /** For a run that waits for another reason than before. */
  public static RunChange ofWaiting(RunView run) {
    return new RunChange(
        run.runId(), run.state(), run.reason(), run.attempt(), null, null, null, null);
  }
}
