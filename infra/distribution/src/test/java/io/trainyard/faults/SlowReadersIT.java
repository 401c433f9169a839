package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.store.kafka.KafkaClients;
import io.trainyard.store.kafka.KafkaLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** 100,000 log lines for 20 clients that read them at once and one that has stalled. */
@Tag("fault")
class SlowReadersIT extends FaultTest {
  private static final int LINES = 100_000;
  private static final int READERS = 20;
  private static final int LINES_PER_BURST = 20;
  private static final Duration BURST_INTERVAL = Duration.ofMillis(20);

  /** The maximum number of lines in the buffers of the master and of the connection. */
  private static final int MAX_BUFFERED_LINES = 40_000;

  private static final int EPOCHS_BEFORE = 5;

  @Test
  void aStalledClientDelaysNoOtherAndLearnsOfItsGap() throws Exception {
    FaultMeasurement measurement = new FaultMeasurement("stalled client");
    String run = submit(FaultTasks.large(null));
    cluster.awaitRun(
        run, view -> cluster.epochs(run).size() >= 2 * EPOCHS_BEFORE, FaultTestCluster.TIMEOUT);
    int before = cluster.epochs(run).size();
    double epochBefore =
        FaultMeasurement.median(cluster.epochs(run).subList(before - EPOCHS_BEFORE, before));

    try (LogStreamReader stalled = LogStreamReader.stalled(cluster)) {
      List<LogStreamReader> readers =
          IntStream.range(0, READERS).mapToObj(i -> LogStreamReader.reading(cluster)).toList();
      readers.forEach(LogStreamReader::awaitFirstLine);
      long moment = FaultMeasurement.now();
      String stalledBefore = stalledClients();
      CompletableFuture<Void> resumed =
          CompletableFuture.runAsync(
              () -> resumeOnceDetected(stalled, stalledBefore), DaemonThreads.perTask("test"));
      write();
      await()
          .atMost(FaultTestCluster.TIMEOUT)
          .untilAsserted(() ->
              assertThat(readers).extracting(LogStreamReader::lines).allMatch(n -> n >= LINES));
      measurement.print("all readers have all lines after, ms", millis(moment));
      List<Metric.Epoch> loaded = cluster.epochs(run);
      double ratio = FaultMeasurement.median(loaded.subList(before, loaded.size())) / epochBefore;
      measurement.print(
          "median epoch meanwhile", String.format(Locale.ROOT, "%.2f times as long", ratio));
      assertThat(readers).allMatch(reader -> reader.lines() == LINES && reader.gaps() == 0);
      measurement.print("maximum delay of each 10,000 lines, ms", readers.get(0).slowest());
      measurement.print(
          "99th percentile of the delay",
          LogStreamReader.percentile(readers, 99),
          Duration.ofSeconds(1));

      resumed.join();
      stalled.awaitEnd();
      measurement.print("lines that the stalled client got before its gap", stalled.lines());
      assertThat(stalled.gaps()).as("reported gaps").isEqualTo(1);
      assertThat(stalled.lines()).isLessThan(MAX_BUFFERED_LINES);
      readers.forEach(LogStreamReader::close);
    }
    cluster.finishAfterEpoch(run);
  }

  /** The node closes the connection 30 s after it has detected the stalled client. */
  private void resumeOnceDetected(LogStreamReader stalled, String before) {
    await("the master detects the stalled client")
        .atMost(FaultTestCluster.TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> !stalledClients().equals(before));
    stalled.resume();
  }

  /** The number of stalled clients that the master has detected so far. */
  private String stalledClients() {
    return cluster
        .metricsOf("master-1")
        .lines()
        .filter(line -> line.startsWith("trainyard_live_stalled_total "))
        .findFirst()
        .orElseThrow();
  }

  /** Writes all lines at an even rate. */
  private void write() throws InterruptedException {
    String bootstrap = String.join(",", cluster.cluster().services(ServiceKind.KAFKA));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    AtomicInteger written = new AtomicInteger();
    KafkaClients clients =
        new KafkaClients(bootstrap, "writer", cluster.cluster().login().kafkaClient());
    try (KafkaLog log = KafkaLog.open(clients, Optional.empty(), Duration.ofMinutes(1));
        TelemetrySender telemetry = new TelemetrySender(log, new SimpleMeterRegistry())) {
      var _ =
          timer.scheduleAtFixedRate(
              () -> {
                for (int i = 0; i < LINES_PER_BURST && written.get() < LINES; i++) {
                  telemetry.sendLogLine(line(written.incrementAndGet()));
                }
              },
              0,
              BURST_INTERVAL.toMillis(),
              TimeUnit.MILLISECONDS);
      await().atMost(FaultTestCluster.TIMEOUT).until(() -> written.get() >= LINES);
      timer.shutdown();
      assertThat(telemetry.flush(Duration.ofMinutes(1))).isTrue();
    } finally {
      timer.shutdownNow();
    }
  }

  private static LogLine line(int sequence) {
    return new LogLine(
        "writer",
        null,
        null,
        sequence,
        "INFO",
        LogStreamReader.LOGGER,
        Long.toString(System.nanoTime()),
        Instant.now());
  }

  private static long millis(long moment) {
    return FaultMeasurement.since(moment).toMillis();
  }
}
