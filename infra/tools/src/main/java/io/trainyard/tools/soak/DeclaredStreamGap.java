package io.trainyard.tools.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A gap or reset that the live stream has announced: metrics may be missing at this position.
 *
 * @param position position among all received events
 * @param partition of the metrics topic for a gap; null for a reset, which affects all partitions
 * @param maxPoints the highest number of metrics that can be missing
 * @param earliest metrics that were measured earlier should have arrived long before
 * @param latest the time of the announcement; it does not explain metrics that were measured later
 */
record DeclaredStreamGap(
    long position, @Nullable Integer partition, long maxPoints, Instant earliest, Instant latest) {
  /** No worker delays a metric for longer, even if Kafka fails or the worker is frozen. */
  private static final Duration MAX_DELAY = Duration.ofMinutes(5);

  /**
   * A reset, because the stream could not resume at its position.
   *
   * @param newest time of the newest metric so far; null before the first
   */
  static DeclaredStreamGap reset(long position, @Nullable Instant newest, Instant now) {
    return new DeclaredStreamGap(position, null, Long.MAX_VALUE, longBefore(newest), now);
  }

  /** A gap event; empty if it does not concern metrics. */
  static Optional<DeclaredStreamGap> gap(
      long position, String data, @Nullable Instant newest, Instant now) {
    try {
      JsonNode gap = Json.tree(data.getBytes(StandardCharsets.UTF_8));
      long passedOver = gap.path("to").asLong(0) - gap.path("from").asLong(0);
      boolean names =
          gap.path("topic").asText().equals(Topics.METRICS.topicName())
              && gap.path("partition").isInt()
              && passedOver > 0;
      return names
          ? Optional.of(
              new DeclaredStreamGap(
                  position, gap.path("partition").intValue(), passedOver, longBefore(newest), now))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Instant longBefore(@Nullable Instant newest) {
    return newest == null ? Instant.MIN : newest.minus(MAX_DELAY);
  }

  /** Returns whether the partition and time of this metric fit the gap. */
  boolean mayExplain(Metric point, int itsPartition) {
    return (partition == null || partition == itsPartition)
        && !point.at().isBefore(earliest)
        && !point.at().isAfter(latest);
  }
}
