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
    Map<String, Double> copy = values == null ? null : copyOf(values);
    ScriptLimits.require(
        step >= 0 && copy != null && !copy.containsValue(null),
        "points",
        "A point needs a step of at least 0, and a number for each name.");
    values = Objects.requireNonNull(copy);
  }

  /** Most points have one value, which needs no hash table. */
  private static Map<String, Double> copyOf(Map<String, Double> values) {
    if (values.size() != 1) {
      return Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }
    Map.Entry<String, Double> only = values.entrySet().iterator().next();
    return Collections.singletonMap(only.getKey(), only.getValue());
  }
}
