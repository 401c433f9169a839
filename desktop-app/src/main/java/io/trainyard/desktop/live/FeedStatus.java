package io.trainyard.desktop.live;

/**
 * The source and the delay of live metrics.
 *
 * @param delayMillis time between the measurement of the latest point and its arrival; negative
 *     before the first point
 */
public record FeedStatus(Source source, long delayMillis) {
  public static final FeedStatus NONE = new FeedStatus(Source.NONE, -1);

  public enum Source {
    NONE,
    /** The metrics come directly from the Kafka brokers. */
    KAFKA,
    /** The metrics come from the master, because no broker is reachable. */
    SSE
  }
}
