package io.trainyard.tools.soak;

import io.trainyard.client.stream.StreamEvent;
import io.trainyard.client.stream.StreamListener;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.MetricHistory;
import java.time.Clock;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the events, gaps, resets and duplicates of the cluster's live stream. Metrics and log
 * lines have an identity that does not depend on the node that sends them. Thread-safe.
 */
final class ClusterStreamListener implements StreamListener {
  private final Clock clock;
  private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
  private final ReceivedMetricPoints points = new ReceivedMetricPoints();
  private final Set<String> lines = new HashSet<>();
  private int events;
  private int connections;
  private int gaps;
  private int resets;
  private int doubled;

  record StreamCounts(int events, int reconnects, int gaps, int resets, int doubled) {}

  /**
   * @param clock must agree with the clock of the workers
   */
  ClusterStreamListener(Clock clock) {
    this.clock = clock;
  }

  @Override
  public synchronized void on(StreamEvent event) {
    if (event instanceof StreamEvent.Connected) {
      connections++;
      connected.complete(true);
    } else if (event instanceof StreamEvent.Refused refused) {
      connected.completeExceptionally(refused.why());
    } else if (!(event instanceof StreamEvent.Disconnected)) {
      events++;
      count(event);
    }
  }

  private void count(StreamEvent event) {
    if (event instanceof StreamEvent.Gap gap) {
      gaps++;
      points.gap(gap.data(), clock.instant());
    } else if (event instanceof StreamEvent.Reset) {
      reset();
    } else if (event instanceof StreamEvent.Point point) {
      countDuplicate(points.add(point.metric()));
    } else if (event instanceof StreamEvent.Log log) {
      countDuplicate(lines.add(name(log.line())));
    }
  }

  /** After a reset, each event may arrive once more. */
  private void reset() {
    resets++;
    points.reset(clock.instant());
    lines.clear();
  }

  private void countDuplicate(boolean first) {
    doubled += first ? 0 : 1;
  }

  /** Includes the time, because each process of a node numbers its log lines from the start. */
  private static String name(LogLine line) {
    return "%s/%s/%s/%s/%s"
        .formatted(line.nodeId(), line.runId(), line.attempt(), line.sequence(), line.at());
  }

  /** Completes with the first connection. */
  CompletableFuture<Boolean> connected() {
    return connected;
  }

  /** Counts the metrics of these histories that did not arrive. */
  synchronized ReceivedMetricPoints.MissedPoints missedPoints(Collection<MetricHistory> histories) {
    return points.compare(histories);
  }

  synchronized StreamCounts counts() {
    return new StreamCounts(events, Math.max(0, connections - 1), gaps, resets, doubled);
  }
}
