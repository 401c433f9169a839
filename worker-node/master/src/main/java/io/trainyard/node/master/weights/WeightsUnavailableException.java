package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.Encoder;
import org.jspecify.annotations.Nullable;

/** The weights of an encoder cannot be had. The message says why, as part of a sentence. */
final class WeightsUnavailableException extends Exception {
  enum Obstacle {
    /** This computer clearly cannot get the files from the hub. */
    NO_WAY,
    /** The hub is slow, or interrupted, or a firewall drops the request. */
    NO_ANSWER,
    /** The hub is busy, or this computer has a problem of its own. */
    OTHER
  }

  private final String advice;
  private final Obstacle obstacle;

  /**
   * @param advice what the user can do, as the end of a sentence
   */
  WeightsUnavailableException(String why, String advice, @Nullable Throwable cause) {
    this(Obstacle.OTHER, why, advice, cause);
  }

  WeightsUnavailableException(
      Obstacle obstacle, String why, String advice, @Nullable Throwable cause) {
    super(why, cause);
    this.obstacle = obstacle;
    this.advice = advice;
  }

  Obstacle obstacle() {
    return obstacle;
  }

  /** The same failure, with what had failed before it. */
  WeightsUnavailableException after(String earlier) {
    return new WeightsUnavailableException(
        obstacle, earlier + ", and " + getMessage(), advice, this);
  }

  String sentence(Encoder encoder) {
    return "The weights of %s are not available: %s; %s."
        .formatted(encoder.key(), getMessage(), advice);
  }
}
