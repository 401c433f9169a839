package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.telemetry.LogLine;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lines that a script has printed.
 *
 * @param first the number of the first of them in its run, from 1
 * @param at milliseconds since 1970
 * @param errors the places in {@code lines} of those that are not from the script's standard output
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptOutput(long first, long at, List<String> lines, @Nullable Set<Integer> errors) {
  /** The logger of such lines in the run's log. */
  public static final String ERROR_LOGGER = "stderr";

  /** The logger of a finding that the master has added to the log; its code follows. */
  public static final String FINDING_LOGGER = "finding.";

  public ScriptOutput {
    lines = List.copyOf(lines);
  }

  public static boolean isFinding(LogLine line) {
    return line.logger().startsWith(FINDING_LOGGER);
  }

  public boolean isError(int place) {
    return errors != null && errors.contains(place);
  }
}
