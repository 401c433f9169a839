package io.trainyard.node.http;

import java.time.Duration;

/**
 * Time and size limits for clients.
 *
 * @param headersTimeout time from opening a connection to its first complete request header
 * @param keepAliveTimeout idle time between two requests of a connection
 * @param bodyTimeout time for a JSON body to arrive, and idle time of an upload or download
 * @param maxConnections maximum number of open connections; beyond it, the longest idle one is
 *     closed
 * @param heartbeatInterval interval between the comment lines of an event stream
 * @param stallTimeout time without progress after which an event stream is closed
 * @param streamQueueCapacity maximum number of events that wait for one client
 */
public record HttpLimits(
    Duration headersTimeout,
    Duration keepAliveTimeout,
    Duration bodyTimeout,
    int maxJsonBytes,
    int maxConnections,
    Duration heartbeatInterval,
    Duration stallTimeout,
    int streamQueueCapacity) {

  public static final int MAX_HEADER_BYTES = 16 * 1024;
  public static final int MAX_REQUEST_LINE_BYTES = 8 * 1024;

  public static final HttpLimits DEFAULTS =
      new HttpLimits(
          Duration.ofSeconds(10),
          Duration.ofSeconds(75),
          Duration.ofSeconds(30),
          1_000_000,
          2_000,
          Duration.ofSeconds(15),
          Duration.ofSeconds(60),
          2_000);
}
