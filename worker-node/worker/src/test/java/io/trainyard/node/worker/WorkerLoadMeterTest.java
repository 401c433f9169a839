package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.Metric.WorkerLoad;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WorkerLoadMeterTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final WorkerLoadMeter meter = new WorkerLoadMeter();

  @Test
  void measuresAtMostOnceASecond() {
    WorkerLoad first = meter.measure(0);

    assertThat(meter.measure(SECOND - 1)).isSameAs(first);
    WorkerLoad second = meter.measure(SECOND);
    assertThat(second).isNotSameAs(first);
    assertThat(meter.measure(2 * SECOND - 1)).isSameAs(second);
  }

  @Test
  void reportsAShareOfAllProcessorsAndWholeMegabytes() {
    WorkerLoad load = meter.measure(0);

    assertThat(load.processors()).isBetween(0.0, 1.0);
    assertThat(load.memoryBytes()).isGreaterThan(10_000_000);
    assertThat(load.memoryBytes() % 1_000_000).isZero();
  }
}
