package io.trainyard.store.kafka;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.failsafe.function.CheckedRunnable;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Restores records in Kafka. Meanwhile the topics take the timestamps of the producer, and delete
 * nothing. A process that is killed leaves them so; such a copy must be discarded.
 */
final class KafkaRestorer implements LogRestorer {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int FILLERS_PER_FLUSH = 50_000;
  private static final Map<String, String> RESTORING =
      Map.of(
          "message.timestamp.type", "CreateTime",
          "message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE),
          "retention.ms", "-1");

  private final Map<Partition, Long> ends = new HashMap<>();
  private final Admin admin;
  private final KafkaLogWriter writer;

  KafkaRestorer(KafkaClients clients) {
    this.admin = clients.admin("restore");
    this.writer = new KafkaLogWriter(clients.producer("restore", TIMEOUT, Duration.ofMillis(20)));
    try {
      configure(topic -> RESTORING);
    } catch (LogException e) {
      writer.close(Duration.ZERO);
      admin.close(Duration.ZERO);
      throw e;
    }
  }

  /** Kafka cannot skip offsets, so this appends empty records and deletes them. */
  @Override
  public void skipTo(Partition partition, long offset) {
    if (offset == 0) {
      return;
    }
    NewRecord filler =
        new NewRecord(partition, /* key= */ null, /* header= */ null, /* value= */ null);
    for (long from = ends.getOrDefault(partition, 0L); from < offset; from += FILLERS_PER_FLUSH) {
      LongStream offsets = LongStream.range(from, Math.min(offset, from + FILLERS_PER_FLUSH));
      append(offsets.mapToObj(at -> new LogRecord(at, 0, filler)).toList());
    }
    RecordsToDelete before = RecordsToDelete.beforeOffset(offset);
    retrying(
        () -> admin.deleteRecords(Map.of(KafkaRecords.toKafka(partition), before)).all().get());
  }

  @Override
  public void append(List<LogRecord> records) {
    List<CompletableFuture<Long>> sent =
        records.stream()
            .map(record -> writer.send(KafkaRecords.toKafka(record.content(), record.timestamp())))
            .toList();
    for (int i = 0; i < records.size(); i++) {
      LogRecord record = records.get(i);
      try {
        if (sent.get(i).join() != record.offset()) {
          throw new LogException(record.partition() + " has other records", null);
        }
        ends.put(record.partition(), record.offset() + 1);
      } catch (CompletionException e) {
        throw new LogException("Kafka did not take a record: " + e.getMessage(), e);
      }
    }
  }

  @Override
  public void close() {
    try (admin) {
      writer.close(TIMEOUT);
      configure(TopicSetup::settingsOf);
    }
  }

  /**
   * Gives each setting in {@link #RESTORING} its value here, or else the broker's. Returns when
   * every broker has them: each learns of them a moment later.
   */
  private void configure(Function<Topics, Map<String, String>> settings) {
    for (Topics topic : List.of(Topics.JOURNAL, Topics.METRICS, Topics.LOGS)) {
      ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.topicName());
      Map<String, String> wanted = settings.apply(topic);
      List<AlterConfigOp> changes =
          RESTORING.keySet().stream().map(name -> change(name, wanted.get(name))).toList();
      retrying(() -> admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get());
      retrying(() -> requireOnAllBrokers(resource, wanted));
    }
  }

  private static AlterConfigOp change(String name, @Nullable String value) {
    return value == null
        ? new AlterConfigOp(new ConfigEntry(name, ""), AlterConfigOp.OpType.DELETE)
        : TopicRetention.set(name, value);
  }

  /** Kafka's client asks any broker, so several answers in a row stand in for all. */
  private void requireOnAllBrokers(ConfigResource topic, Map<String, String> wanted)
      throws ExecutionException, InterruptedException, TimeoutException {
    int brokers = admin.describeCluster().nodes().get().size();
    for (int i = 0; i < 3 * brokers; i++) {
      Config found = TopicSetup.get(admin.describeConfigs(List.of(topic)).values().get(topic));
      if (!RESTORING.keySet().stream()
          .allMatch(name -> Objects.equals(wanted.get(name), ownValue(found.get(name))))) {
        throw new TimeoutException(topic.name() + " has its old settings");
      }
    }
  }

  private static @Nullable String ownValue(ConfigEntry entry) {
    return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG ? entry.value() : null;
  }

  private static void retrying(CheckedRunnable request) {
    RetryPolicy<Object> retries =
        RetryPolicy.builder()
            .handle(ExecutionException.class, TimeoutException.class)
            .withMaxAttempts(-1)
            .withMaxDuration(TIMEOUT)
            .withDelay(Duration.ofMillis(200))
            .build();
    try {
      Failsafe.with(retries).run(request);
    } catch (FailsafeException e) {
      throw new LogException("Kafka does not answer: " + e.getMessage(), e);
    }
  }
}
