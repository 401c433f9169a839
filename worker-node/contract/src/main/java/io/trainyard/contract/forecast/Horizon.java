package io.trainyard.contract.forecast;

import java.util.Objects;

/**
 * How far a forecast reaches.
 *
 * @param unit the {@link TimeStep#word} of a step
 */
public record Horizon(int steps, String unit) {
  public Horizon {
    Objects.requireNonNull(unit);
  }
}
