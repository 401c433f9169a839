package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a script that has ended starts again.
 *
 * @param arguments follow the submitted command, in place of those of an earlier resume; null keeps
 *     those
 * @param fromAttempt one of {@link ScriptView#earlier}, to go back to its files and its curve; null
 *     for the last attempt
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ResumeRequest(@Nullable List<String> arguments, @Nullable Integer fromAttempt) {
  public static final ResumeRequest UNCHANGED = new ResumeRequest(null, null);

  public ResumeRequest {
    ScriptLimits.require(
        arguments == null || arguments.stream().allMatch(Objects::nonNull),
        "arguments",
        "Each argument must be a text.");
    arguments = arguments == null ? null : List.copyOf(arguments);
  }
}
