package io.trainyard.contract.script;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The values of one call of {@code log}. NaN and infinities are JSON strings, such as "-Infinity".
 *
 * @param at milliseconds since 1970
 */
public record ScriptPoint(long step, long at, Map<String, Double> values) {
  public ScriptPoint {
    ScriptLimits.require(
        step >= 0 && values != null && values.values().stream().allMatch(Objects::nonNull),
        "points",
        "A point needs a step of at least 0, and a number for each name.");
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }
}
