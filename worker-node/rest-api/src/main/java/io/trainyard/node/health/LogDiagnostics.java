package io.trainyard.node.health;

import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.TestRecord;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.messaging.RecordEncoder;
import io.trainyard.node.service.KafkaDiagnostics;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads the log's status and sends test records. Thread-safe. */
public final class LogDiagnostics implements KafkaDiagnostics, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMillis(4_500);
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(4);
  private static final int MAX_QUEUED_TEST_RECORDS = 16;

  private final RecordLog log;
  private final String nodeId;
  private final Clock clock;
  private final ExecutorService testSender;
  // Used by the test sender's thread only.
  private @Nullable LogWriter writer;

  public LogDiagnostics(RecordLog log, String nodeId, Clock clock) {
    this.log = log;
    this.nodeId = nodeId;
    this.clock = clock;
    this.testSender =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED_TEST_RECORDS),
            DaemonThreads.named("test-sender"));
  }

  @Override
  public KafkaStatus status() {
    return log.status();
  }

  @Override
  public TestRecord sendTestRecord() {
    Future<TestRecord> sending;
    try {
      sending = testSender.submit((Callable<TestRecord>) this::send);
    } catch (RejectedExecutionException e) {
      throw new TrainyardException(ErrorCode.BUSY, "Too many test records are waiting.", e);
    }
    try {
      return sending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      sending.cancel(true);
      throw new TrainyardException(
          ErrorCode.KAFKA_UNAVAILABLE, "The test record was not acknowledged: " + reason(e), e);
    } catch (InterruptedException e) {
      sending.cancel(true);
      Thread.currentThread().interrupt();
      throw new TrainyardException(ErrorCode.KAFKA_UNAVAILABLE, "Sending was interrupted.", e);
    }
  }

  @Override
  public void close() {
    testSender.execute(() -> {
      if (writer != null) {
        writer.close(Duration.ZERO);
      }
    });
    testSender.shutdown();
  }

  private TestRecord send() throws ExecutionException, InterruptedException {
    if (writer == null) {
      writer = log.writer("test", DELIVERY_TIMEOUT, Duration.ZERO);
    }
    NewRecord record =
        RecordEncoder.encode(
            new Partition(Topics.TEST, 0),
            null,
            Map.of("nodeId", nodeId, "at", clock.instant().toString()));
    long began = System.nanoTime();
    long offset = Objects.requireNonNull(writer).send(record).get();
    return new TestRecord(
        "sent", Topics.TEST.topicName(), 0, offset, (System.nanoTime() - began) / 1e6);
  }

  private static String reason(Exception e) {
    Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
    return cause.getMessage() == null ? "no answer in time" : cause.getMessage();
  }
}
