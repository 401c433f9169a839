package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A requested change of a hyperparameter while a run trains. For each key, the latest request in
 * the journal applies.
 *
 * @param value the new learning rate, the new total number of epochs, or the iteration of a stop
 * @param request journal offset of the request, which identifies it
 * @param iteration the iteration after which the change took effect; null if it has not been
 *     applied
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Steering(
    SteerKey key, double value, long request, Instant requestedAt, @Nullable Long iteration) {

  public boolean applied() {
    return iteration != null;
  }

  /** Returns a copy that is marked as applied after an iteration. */
  public Steering appliedAt(long after) {
    return new Steering(key, value, request, requestedAt, after);
  }
}
