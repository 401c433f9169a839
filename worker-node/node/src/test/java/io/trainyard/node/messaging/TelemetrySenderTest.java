package io.trainyard.node.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.RecordLog;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TelemetrySenderTest {
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final CompletableFuture<Long> release = new CompletableFuture<>();

  /** Unlike Kafka's writer, this one never gives up, so a sender that waits for it hangs. */
  private final class StuckWriter implements LogWriter {
    @Override
    public CompletableFuture<Long> send(NewRecord record) {
      return CompletableFuture.completedFuture(release.join());
    }

    @Override
    public void flush() {
      release.join();
    }

    @Override
    public void close(Duration timeout) {}
  }

  @Test
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void dropsMetricsInsteadOfWaitingForAStuckWriter() throws InterruptedException {
    try (TelemetrySender telemetry = new TelemetrySender(logWith(new StuckWriter()), meters)) {
      for (int i = 1; i <= 10_000; i++) {
        telemetry.sendMetric(MessagingIT.point("run", i));
      }
      telemetry.sendNow();

      release.complete(0L);
      assertThat(telemetry.flush(Duration.ofMinutes(2))).isTrue();
    }

    assertThat(count(MetricNames.TELEMETRY_LOST)).isPositive();
    assertThat(count(MetricNames.TELEMETRY_SENT))
        .isPositive()
        .isEqualTo(10_000 - count(MetricNames.TELEMETRY_LOST));
  }

  private double count(String metric) {
    return meters.counter(metric, "topic", "trainyard.metrics").count();
  }

  private static RecordLog logWith(LogWriter writer) {
    return (RecordLog)
        Proxy.newProxyInstance(
            RecordLog.class.getClassLoader(),
            new Class<?>[] {RecordLog.class},
            (log, method, arguments) -> writer);
  }
}
