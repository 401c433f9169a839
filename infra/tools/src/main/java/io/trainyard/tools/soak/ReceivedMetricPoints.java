package io.trainyard.tools.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that a live stream has delivered, in their order, and its announced gaps. A stream
 * keeps the order within a partition, so a gap explains a missing metric only if it was announced
 * between the neighbouring metrics of the attempt. Not thread-safe.
 */
final class ReceivedMetricPoints {
  private final Map<Attempt, NavigableMap<Long, Receipt>> attempts = new HashMap<>();
  private final List<DeclaredStreamGap> declaredGaps = new ArrayList<>();
  private long lastPosition;
  private long resetPosition;
  private @Nullable Instant newest;

  private record Attempt(String runId, int number) {
    static Attempt of(Metric point) {
      return new Attempt(point.runId(), point.attempt());
    }
  }

  /** First and last position at which a metric arrived; they differ only after a reset. */
  private record Receipt(long first, long last) {}

  /** A missing metric, and the positions between which it should have arrived. */
  private record Missing(Metric point, int partition, long after, long before) {}

  /**
   * Metrics of the history that never arrived in the live stream.
   *
   * @param points number of all missing metrics
   * @param unexplained number of those that no announced gap or reset explains
   */
  record MissedPoints(int points, int unexplained) {}

  /** Adds a metric; false if it has already arrived since the start or the last reset. */
  boolean add(Metric point) {
    long position = ++lastPosition;
    newest = newest == null || point.at().isAfter(newest) ? point.at() : newest;
    NavigableMap<Long, Receipt> receipts =
        attempts.computeIfAbsent(Attempt.of(point), _ -> new TreeMap<>());
    Receipt before = receipts.get(point.sequence());
    receipts.put(
        point.sequence(), new Receipt(before == null ? position : before.first(), position));
    return before == null || before.last() <= resetPosition;
  }

  /** The stream has announced a reset: each earlier metric may arrive once more. */
  void reset(Instant now) {
    resetPosition = ++lastPosition;
    declaredGaps.add(DeclaredStreamGap.reset(resetPosition, newest, now));
  }

  /** The stream has announced a gap. */
  void gap(String data, Instant now) {
    DeclaredStreamGap.gap(++lastPosition, data, newest, now).ifPresent(declaredGaps::add);
  }

  /** Compares the received metrics with the histories of the runs. */
  MissedPoints compare(Collection<MetricHistory> histories) {
    List<Missing> missing =
        histories.stream()
            .flatMap(h -> h.metrics().stream().map(point -> missing(point, h.partition())))
            .flatMap(Optional::stream)
            .sorted(Comparator.comparingLong(Missing::before))
            .toList();
    Map<DeclaredStreamGap, Long> left = new HashMap<>();
    declaredGaps.forEach(gap -> left.put(gap, gap.maxPoints()));
    int explained = Math.toIntExact(missing.stream().filter(m -> isExplained(m, left)).count());
    return new MissedPoints(missing.size(), missing.size() - explained);
  }

  private Optional<Missing> missing(Metric point, int partition) {
    NavigableMap<Long, Receipt> receipts =
        attempts.getOrDefault(Attempt.of(point), new TreeMap<>());
    if (receipts.containsKey(point.sequence())) {
      return Optional.empty();
    }
    Map.Entry<Long, Receipt> lower = receipts.lowerEntry(point.sequence());
    Map.Entry<Long, Receipt> higher = receipts.higherEntry(point.sequence());
    return Optional.of(
        new Missing(
            point,
            partition,
            lower == null ? 0 : lower.getValue().last(),
            higher == null ? Long.MAX_VALUE : higher.getValue().first()));
  }

  /** A gap explains at most as many metrics as the number of records that it skipped. */
  private boolean isExplained(Missing missing, Map<DeclaredStreamGap, Long> left) {
    for (DeclaredStreamGap gap : declaredGaps) {
      boolean lies = gap.position() > missing.after() && gap.position() < missing.before();
      if (lies
          && gap.mayExplain(missing.point(), missing.partition())
          && left.merge(gap, -1L, Long::sum) >= 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * A gap or reset that the live stream has announced: metrics may be missing at this position.
   *
   * @param position position among all received events
   * @param partition of the metrics topic for a gap; null for a reset, which affects all partitions
   * @param maxPoints the highest number of metrics that can be missing
   * @param earliest metrics that were measured earlier should have arrived long before
   * @param latest the time of the announcement; it does not explain metrics that were measured
   *     later
   */
  private record DeclaredStreamGap(
      long position,
      @Nullable Integer partition,
      long maxPoints,
      Instant earliest,
      Instant latest) {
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
                    position,
                    gap.path("partition").intValue(),
                    passedOver,
                    longBefore(newest),
                    now))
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
}
