package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;

/**
 * How a script has ended.
 *
 * @param state SUCCEEDED, FAILED, or CANCELLED after Ctrl+C
 * @param reason such as the last line of an exception
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptEnd(RunState state, @Nullable String reason, @Nullable Integer exitCode) {
  private static final int MAX_REASON_LENGTH = 2_000;

  public ScriptEnd {
    ScriptLimits.require(
        state != null && state.isTerminal(),
        "state",
        "The state must be SUCCEEDED, FAILED or CANCELLED.");
    reason =
        reason == null || reason.isBlank()
            ? null
            : Words.safe(reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
  }
}
