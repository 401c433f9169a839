package io.trainyard.contract.dataset;

import org.jspecify.annotations.Nullable;

/**
 * Asks to publish an upload as a dataset.
 *
 * @param leaveOutFaults whether to publish only the valid items; without it, an upload with faults
 *     is rejected
 */
public record PublishRequest(@Nullable Boolean leaveOutFaults) {
  public static final PublishRequest STRICT = new PublishRequest(null);

  /** Returns whether faulty items are left out. */
  public boolean lenient() {
    return Boolean.TRUE.equals(leaveOutFaults);
  }
}
