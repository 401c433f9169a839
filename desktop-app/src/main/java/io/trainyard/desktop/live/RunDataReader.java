package io.trainyard.desktop.live;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reads the metrics and log lines of one run from Kafka. Not thread-safe, except wakeUp. */
interface RunDataReader extends AutoCloseable {

  record Batch(List<Metric> metrics, List<LogLine> logs) {}

  /** The brokers, the settings to log in to them, and the offsets of a run's records. */
  record Location(
      List<String> brokers,
      Map<String, String> login,
      String runId,
      StreamPosition metrics,
      StreamPosition logs) {}

  /** Creates a reader, which connects at its first call. */
  interface Factory {
    RunDataReader open(Location location);
  }

  /**
   * Moves to the location, or to the first record after it that Kafka still has.
   *
   * @throws org.apache.kafka.common.errors.TimeoutException if no broker answers within the limit
   */
  void seekToStart(Duration limit);

  /** Returns new records, after waiting for at most this time. */
  Batch poll(Duration limit);

  /**
   * Whether all records have been read.
   *
   * @throws org.apache.kafka.common.errors.TimeoutException if no broker answers
   */
  boolean isAtEnd();

  /** Interrupts a blocking call. Safe for any thread. */
  void wakeUp();

  @Override
  void close();
}
