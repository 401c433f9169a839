package io.trainyard.faults;

import static org.awaitility.Awaitility.await;

import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Prints the measurements of a fault. A busy computer stretches every time, so none fails a test;
 * SimulationTest checks the deadlines of the protocol on a simulated clock.
 */
final class FaultMeasurement {
  private final String fault;

  FaultMeasurement(String fault) {
    this.fault = fault;
  }

  /** The current time, for {@link #since}. */
  static long now() {
    return System.nanoTime();
  }

  static Duration since(long moment) {
    return Duration.ofNanos(System.nanoTime() - moment);
  }

  /** Waits until this much time has passed since the moment. */
  static void awaitElapsed(long moment, Duration time) {
    await().atMost(FaultTestCluster.TIMEOUT).until(() -> since(moment).compareTo(time) >= 0);
  }

  /** The median duration of the epochs in seconds. */
  static double median(List<Metric.Epoch> epochs) {
    return epochs.stream()
        .map(Metric.Epoch::seconds)
        .sorted()
        .skip(epochs.size() / 2)
        .findFirst()
        .orElseThrow();
  }

  /** Prints a measurement. */
  void print(String what, Object value) {
    System.out.printf(Locale.ROOT, "FAULT %s: %s: %s%n", fault, what, value);
  }

  /** Prints a duration beside the longest that an idle computer should take. */
  void print(String what, Duration measured, Duration expected) {
    String text =
        String.format(
            Locale.ROOT, "%.1f s (expected: up to %d s)", seconds(measured), expected.toSeconds());
    print(what, text);
  }

  /**
   * Does the same for the time between two journal timestamps, which does not include the polling
   * interval of this test.
   */
  void print(String what, Instant from, Instant to, Duration expected) {
    print(what, Duration.between(from, to), expected);
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1000.0;
  }
}
