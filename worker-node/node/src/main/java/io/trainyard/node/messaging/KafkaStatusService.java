package io.trainyard.node.messaging;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.TestRecord;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.service.KafkaDiagnostics;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads Kafka's status and sends test records, with its own admin client and producer. Thread-safe.
 */
public final class KafkaStatusService implements KafkaDiagnostics, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaStatusService.class);
  private static final Duration TIMEOUT = Duration.ofMillis(4_500);
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(4);
  private static final int MAX_QUEUED_TEST_RECORDS = 16;

  private final KafkaClients clients;
  private final String nodeId;
  private final Clock clock;
  private final Admin admin;
  private final ExecutorService testSender;
  // Used by the test sender's thread only.
  private @Nullable KafkaProducer<String, byte[]> producer;

  public KafkaStatusService(KafkaClients clients, String nodeId, Clock clock) {
    this.clients = clients;
    this.nodeId = nodeId;
    this.clock = clock;
    this.admin = clients.admin("probe");
    this.testSender =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED_TEST_RECORDS),
            task -> NamedThreads.daemon("kafka-test-sender", task));
  }

  @Override
  public KafkaStatus status() {
    int brokers = clients.bootstrap().split(",", -1).length;
    KafkaStatusQuery inquiry =
        new KafkaStatusQuery(admin, brokers, System.nanoTime() + TIMEOUT.toNanos());
    try {
      return inquiry.run();
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("Kafka does not answer", e);
      return down("Kafka gives no answer at " + clients.bootstrap() + " (" + reason(e) + ")");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return down("The request was interrupted");
    }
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
    testSender.execute(
        () -> {
          if (producer != null) {
            producer.close(Duration.ZERO);
          }
        });
    testSender.shutdown();
    admin.close(Duration.ZERO);
  }

  private TestRecord send() throws ExecutionException, InterruptedException {
    if (producer == null) {
      producer = clients.producer("test", DELIVERY_TIMEOUT);
    }
    ProducerRecord<String, byte[]> record =
        KafkaRecordCodec.encode(
            Topics.TEST, null, null, Map.of("nodeId", nodeId, "at", clock.instant().toString()));
    long began = System.nanoTime();
    RecordMetadata at = Objects.requireNonNull(producer).send(record).get();
    double millis = (System.nanoTime() - began) / 1e6;
    return new TestRecord("sent", at.topic(), at.partition(), at.offset(), millis);
  }

  private static KafkaStatus down(String why) {
    return new KafkaStatus(Health.State.DOWN, List.of(), null, List.of(), 0, null, why);
  }

  private static String reason(Exception e) {
    Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
    return cause.getMessage() == null ? "no answer in time" : cause.getMessage();
  }
}
