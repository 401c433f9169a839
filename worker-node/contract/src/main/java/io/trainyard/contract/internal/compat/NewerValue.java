package io.trainyard.contract.internal.compat;

import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A value of a hyperparameter that only a newer version allows. No JSON is read as one but by
 * {@link NewerJson}, so nodes still refuse such values.
 */
public record NewerValue(@JsonValue Object value) {
  @Override
  public String toString() {
    return value.toString();
  }
}
