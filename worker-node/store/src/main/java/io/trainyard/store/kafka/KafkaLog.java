package io.trainyard.store.kafka;

import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

public final class KafkaLog implements RecordLog, AutoCloseable {
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(2);

  private final KafkaClients clients;
  private final String id;
  private final Admin offsets;

  /** A separate client, because a request to the quorum blocks the connection to a broker. */
  private final Admin probe;

  private KafkaLog(KafkaClients clients, String id) {
    this.clients = clients;
    this.id = id;
    this.offsets = clients.admin("offsets");
    this.probe = clients.admin("probe");
  }

  /**
   * Waits for the brokers, and creates missing topics.
   *
   * @param clusterId Kafka's id of the only cluster that may be used; empty for any
   */
  public static KafkaLog open(KafkaClients clients, Optional<String> clusterId, Duration timeout) {
    try (Admin admin = clients.admin("topics")) {
      return new KafkaLog(
          clients, new TopicSetup(admin, clients.brokers(), clusterId).ensure(timeout));
    }
  }

  /** Kafka's id of the journal topic. */
  @Override
  public String id() {
    return id;
  }

  @Override
  public LogWriter writer(String purpose, Duration deliveryTimeout, Duration linger) {
    return new KafkaLogWriter(clients.producer(purpose, deliveryTimeout, linger));
  }

  @Override
  public LogReader reader(String purpose, Reading reading) {
    return new KafkaLogReader(
        clients.consumer(purpose, KafkaClients.readerSettings(reading)), Duration.ZERO);
  }

  @Override
  public LogReader groupReader(String purpose, String group, int recordsPerPoll) {
    Map<String, Object> settings = Map.of("group.id", group, "max.poll.records", recordsPerPoll);
    return new KafkaLogReader(clients.consumer(purpose, settings), COMMIT_TIMEOUT);
  }

  @Override
  public LogReader taskReader(String workerId) {
    KafkaConsumer<String, byte[]> consumer =
        clients.consumer("tasks", KafkaClients.taskReaderSettings(workerId));
    consumer.subscribe(List.of(Topics.TASKS.topicName()));
    return new KafkaLogReader(consumer, COMMIT_TIMEOUT);
  }

  @Override
  public CompletableFuture<Long> endOffset(Partition partition) {
    TopicPartition which = KafkaRecords.toKafka(partition);
    return plain(offsets.listOffsets(Map.of(which, OffsetSpec.latest())).partitionResult(which))
        .thenApply(info -> info.offset());
  }

  @Override
  public CompletableFuture<Map<Partition, Long>> bookmarks(String group) {
    return plain(offsets.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
        .thenApply(saved ->
            saved.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(
                    Collectors.toMap(
                        entry -> KafkaRecords.partition(entry.getKey()),
                        entry -> entry.getValue().offset())));
  }

  @Override
  public CompletableFuture<Void> saveBookmarks(String group, Map<Partition, Long> positions) {
    return plain(offsets.alterConsumerGroupOffsets(group, KafkaRecords.toKafka(positions)).all());
  }

  /** Kafka's own futures, and all that follow from them, ignore time limits. */
  private static <T> CompletableFuture<T> plain(KafkaFuture<T> future) {
    return CompletableFuture.completedFuture(true).thenCompose(now -> future.toCompletionStage());
  }

  @Override
  public Runnable retention(Optional<Duration> limit) {
    return new TopicRetention(clients, limit)::tick;
  }

  @Override
  public KafkaStatus status() {
    return KafkaStatusQuery.ask(probe, clients);
  }

  @Override
  public LogRestorer restorer() {
    return new KafkaRestorer(clients);
  }

  @Override
  public void close() {
    offsets.close(Duration.ZERO);
    probe.close(Duration.ZERO);
  }
}
