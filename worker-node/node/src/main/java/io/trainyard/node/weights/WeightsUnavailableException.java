package io.trainyard.node.weights;

import io.trainyard.contract.encoder.Encoder;
import org.jspecify.annotations.Nullable;

/** The weights of an encoder cannot be had. The message says why, as part of a sentence. */
final class WeightsUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String advice;

  /**
   * @param advice what the user can do, as the end of a sentence
   */
  WeightsUnavailableException(String why, String advice, @Nullable Throwable cause) {
    super(why, cause);
    this.advice = advice;
  }

  /** The same failure, with what had failed before it. */
  WeightsUnavailableException after(String earlier) {
    return new WeightsUnavailableException(earlier + ", and " + getMessage(), advice, this);
  }

  String sentence(Encoder encoder) {
    return "The weights of %s are not available: %s; %s."
        .formatted(encoder.key(), getMessage(), advice);
  }
}
