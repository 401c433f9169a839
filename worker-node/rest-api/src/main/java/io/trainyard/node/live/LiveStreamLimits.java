package io.trainyard.node.live;

import java.time.Duration;

/**
 * Limits of the event streams.
 *
 * @param maxQueuedEvents maximum number of events in a client's queue; later ones are read from
 *     Kafka again
 * @param stallTimeout how long a client may read nothing before its stream is closed
 */
public record LiveStreamLimits(int maxStreams, int maxQueuedEvents, Duration stallTimeout) {
  public static LiveStreamLimits of(int streams) {
    return new LiveStreamLimits(streams, 2_048, Duration.ofSeconds(30));
  }
}
