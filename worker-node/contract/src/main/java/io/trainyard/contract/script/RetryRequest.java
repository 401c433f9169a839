package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a retry changes.
 *
 * @param command of a queued script, as changed from the masked one; null keeps it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RetryRequest(@Nullable List<String> command) {
  public static final RetryRequest UNCHANGED = new RetryRequest(null);

  public RetryRequest {
    ScriptLimits.require(
        command == null || command.stream().allMatch(Objects::nonNull),
        "command",
        "Each word of the command must be a text.");
    command = command == null ? null : List.copyOf(command);
  }
}
