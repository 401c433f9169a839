package io.trainyard.node.history;

import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.node.history.StoredSegment.DamagedException;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.MetricStore;
import io.trainyard.store.table.SeriesTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link SeriesIndex} of one run up to date with its history. Thread-safe. */
public final class IndexedRun {
  private static final Logger LOG = LoggerFactory.getLogger(IndexedRun.class);
  private static final Duration WRITE_INTERVAL = Duration.ofMinutes(1);

  /** When all runs together have more values in memory, each writes those that are worth it. */
  private static final int MAX_UNWRITTEN_OF_ALL = 500_000;

  private static final int WORTH_WRITING = 10_000;

  /**
   * What the indexes of all runs share.
   *
   * @param awaitHistory blocks until the history has all that the log has of a run
   */
  public record Sources(
      MetricStore metrics,
      SeriesTable table,
      Function<String, Counting> counting,
      Predicate<String> removed,
      Consumer<String> awaitHistory,
      InstantSource clock) {}

  /** What the ranges follow from. */
  private record Seen(long changes, Counting counting, Map<String, MetricRange> ranges) {}

  private final Sources sources;
  private final String runId;
  private final LongSupplier unwrittenOfAll;
  private final AtomicLong changes = new AtomicLong();
  private volatile Seen seen = new Seen(-1, Counting.EVERYTHING, Map.of());
  private volatile @Nullable Instant unwrittenSince;
  private volatile int unwritten;
  private @Nullable SeriesIndex index;

  IndexedRun(Sources sources, String runId, LongSupplier unwrittenOfAll) {
    this.sources = sources;
    this.runId = runId;
    this.unwrittenOfAll = unwrittenOfAll;
  }

  /** Never blocks, as do the next four methods. */
  Map<String, MetricRange> ranges() {
    return seen.ranges();
  }

  int unwritten() {
    return unwritten;
  }

  void onMetricsStored() {
    changes.incrementAndGet();
  }

  boolean isBehind() {
    Seen last = seen;
    return last.changes() != changes.get()
        || !last.counting().equals(sources.counting().apply(runId));
  }

  boolean isWriteDue(boolean ended) {
    Instant since = unwrittenSince;
    return since != null
        && (ended || !sources.clock().instant().isBefore(since.plus(WRITE_INTERVAL)));
  }

  /** Catches up, and writes if that is due. */
  void refresh(boolean ended) {
    var _ =
        repairing(() ->
            withIndex(current -> {
              if (isWriteDue(ended) && !current.isWritten()) {
                current.write();
              }
              return current;
            }));
    if (ended) {
      release();
    }
  }

  /** The heads of all runs would fill the heap. One that is written is loaded again on demand. */
  private synchronized void release() {
    if (index != null && index.isWritten()) {
      index = null;
    }
  }

  /** Runs a reader of the index, again if it meets damaged rows. */
  <T> T repairing(Supplier<T> reader) {
    for (int repairs = 0; ; repairs++) {
      try {
        return reader.get();
      } catch (DamagedException e) {
        if (repairs == 2) {
          throw e;
        }
        LOG.atInfo()
            .addKeyValue("runId", runId)
            .addKeyValue("why", e.getMessage())
            .log("The index of curves is repaired");
        // Another master may have replaced the rows, and then its head fits them.
        reset(repairs > 0);
      }
    }
  }

  private synchronized void reset(boolean withRows) {
    index = null;
    if (withRows) {
      sources.table().remove(runId);
    }
  }

  /** Catches up, and runs the action while no other thread uses the index. */
  synchronized <T> T withIndex(Function<SeriesIndex, T> action) {
    long known = changes.get();
    Counting counting = sources.counting().apply(runId);
    SeriesIndex current = index == null ? SeriesIndex.load(sources.table(), runId) : index;
    if (!current.agreesWith(counting)) {
      reset(true);
      current = SeriesIndex.empty(sources.table(), runId);
    }
    // A failure leaves it half changed, so it is then loaded again.
    index = null;
    try {
      catchUp(current, counting);
      if (current.unwrittenCount() > WORTH_WRITING
          && unwrittenOfAll.getAsLong() > MAX_UNWRITTEN_OF_ALL) {
        current.write();
      }
      seen = new Seen(known, counting, current.ranges());
      if (!current.isWritten() && unwrittenSince == null) {
        unwrittenSince = sources.clock().instant();
      }
      T result = action.apply(current);
      unwrittenSince = current.isWritten() ? null : unwrittenSince;
      unwritten = current.unwrittenCount();
      index = current;
      return result;
    } finally {
      if (sources.removed().test(runId)) {
        // The removal may have come before the last write.
        sources.table().remove(runId);
      }
    }
  }

  /**
   * Several writes store the metrics of a batch, so that later ones may appear first. Only a gap
   * that is still there after those writes is a real one.
   */
  private void catchUp(SeriesIndex current, Counting counting) {
    MetricPosition last = addUpToGap(current, counting, MetricPosition.START);
    if (!last.equals(current.end())) {
      sources.awaitHistory().accept(runId);
      var _ = addUpToGap(current, counting, last);
    }
  }

  /** Passes over gaps up to a position. Returns the end of the history. */
  private MetricPosition addUpToGap(
      SeriesIndex current, Counting counting, MetricPosition settled) {
    MetricPosition[] last = {current.end()};
    Consumer<Metric> add =
        metric -> {
          last[0] = MetricPosition.of(metric);
          if (!settled.isBefore(metric) || follows(current.end(), metric)) {
            current.add(metric, counting);
          }
        };
    sources.metrics().forEachMetric(runId, current.end(), Counting.EVERYTHING, add);
    return last[0];
  }

  private static boolean follows(MetricPosition end, Metric metric) {
    return metric.attempt() == Math.max(1, end.attempt())
        && metric.sequence() == end.sequence() + 1;
  }
}
