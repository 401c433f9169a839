package io.trainyard.node.worker.training;

import io.trainyard.contract.run.EncodingProgress;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Counts the items that each worker has encoded for one attempt. Not thread-safe. */
final class EncodingTally {
  private static final double NANOS_PER_SECOND = 1e9;

  private final long total;
  private final long missing;
  private final LongSupplier nanoTime;
  private final long startedAt;
  private final Map<String, Long> byWorker = new TreeMap<>();
  private long encoded;
  private long measuredSince;

  EncodingTally(long total, long missing, LongSupplier nanoTime) {
    this.total = total;
    this.missing = missing;
    this.nanoTime = nanoTime;
    this.startedAt = nanoTime.getAsLong();
    this.measuredSince = startedAt;
  }

  /** Restarts the speed measurement, so that it excludes the time for loading the encoder. */
  void encoderLoaded() {
    measuredSince = nanoTime.getAsLong();
  }

  void add(String worker, int items) {
    byWorker.merge(worker, (long) items, Long::sum);
    encoded += items;
  }

  EncodingProgress progress() {
    long left = missing - encoded;
    double seconds = (nanoTime.getAsLong() - measuredSince) / NANOS_PER_SECOND;
    return new EncodingProgress(
        total - left,
        total,
        encoded == 0 ? null : (Long) (long) Math.ceil(seconds * left / encoded));
  }

  /** Returns the log line that announces the encoding. */
  String plan() {
    if (missing == 0) {
      return "the embeddings of all " + total + " items are stored already";
    }
    return "encodes "
        + missing
        + " items"
        + (missing == total
            ? ""
            : "; the embeddings of " + (total - missing) + " more are stored already");
  }

  /** Returns the log line that sums up the encoding. */
  String result() {
    return String.format(
        Locale.ROOT,
        "encoded %d items in %.1f s: %s",
        encoded,
        (nanoTime.getAsLong() - startedAt) / NANOS_PER_SECOND,
        byWorker.entrySet().stream()
            .map(entry -> entry.getValue() + " on " + entry.getKey())
            .collect(Collectors.joining(", ")));
  }
}
