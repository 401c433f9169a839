package io.trainyard.desktop.live;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the metrics and log lines of one run directly from Kafka, from given offsets on. It uses no
 * consumer group and commits nothing. Not thread-safe, except {@link #wakeUp}.
 */
final class KafkaRunDataReader implements RunDataReader {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaRunDataReader.class);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_RECORDS = 20_000;

  private final Location location;
  private final KafkaConsumer<String, byte[]> consumer;
  private final TopicPartition metrics;
  private final TopicPartition logs;

  private KafkaRunDataReader(Location location) {
    this.location = location;
    this.metrics = new TopicPartition(Topics.METRICS.topicName(), location.metrics().partition());
    this.logs = new TopicPartition(Topics.LOGS.topicName(), location.logs().partition());
    this.consumer =
        new KafkaConsumer<>(
            settings(location), new StringDeserializer(), new ByteArrayDeserializer());
    consumer.assign(List.of(this.metrics, this.logs));
  }

  /**
   * Connects with Kafka brokers, unless another user has taken the port of one.
   *
   * @param ownerCheck throws a TrainyardException if a broker must not get the password
   */
  static RunDataReader open(Location location, Consumer<URI> ownerCheck) {
    try {
      location.brokers().forEach(broker -> ownerCheck.accept(URI.create("kafka://" + broker)));
    } catch (TrainyardException e) {
      throw new KafkaException(e.getMessage(), e);
    }
    return new KafkaRunDataReader(location);
  }

  private static Map<String, Object> settings(Location location) {
    Map<String, Object> settings = new HashMap<>(location.login());
    settings.put("bootstrap.servers", String.join(",", location.brokers()));
    settings.put("client.id", "trainyard-desktop");
    settings.put("enable.auto.commit", false);
    settings.put("auto.offset.reset", "earliest");
    settings.put("allow.auto.create.topics", false);
    settings.put("request.timeout.ms", (int) REQUEST_TIMEOUT.toMillis());
    settings.put("default.api.timeout.ms", (int) REQUEST_TIMEOUT.toMillis());
    settings.put("reconnect.backoff.max.ms", 500);
    settings.put("fetch.max.wait.ms", 100);
    settings.put("max.poll.records", MAX_RECORDS);
    settings.put("auto.include.jmx.reporter", false);
    return settings;
  }

  @Override
  public void seekToStart(Duration limit) {
    Map<TopicPartition, Long> kept = consumer.beginningOffsets(List.of(metrics, logs), limit);
    consumer.seek(metrics, Math.max(location.metrics().offset(), kept.getOrDefault(metrics, 0L)));
    consumer.seek(logs, Math.max(location.logs().offset(), kept.getOrDefault(logs, 0L)));
  }

  @Override
  public Batch poll(Duration limit) {
    Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
    for (ConsumerRecord<String, byte[]> record : consumer.poll(limit)) {
      if (location.runId().equals(record.key())) {
        addTo(batch, record);
      }
    }
    return batch;
  }

  @Override
  public boolean isAtEnd() {
    return consumer.endOffsets(List.of(metrics, logs), REQUEST_TIMEOUT).entrySet().stream()
        .allMatch(end -> consumer.position(end.getKey(), REQUEST_TIMEOUT) >= end.getValue());
  }

  @Override
  public void wakeUp() {
    consumer.wakeup();
  }

  @Override
  public void close() {
    consumer.close(CloseOptions.timeout(Duration.ZERO));
  }

  private static void addTo(Batch batch, ConsumerRecord<String, byte[]> record) {
    if (record.headers().lastHeader(RecordCodec.HEADER) == null || record.value() == null) {
      return;
    }
    boolean metric = record.topic().equals(Topics.METRICS.topicName());
    try {
      if (metric) {
        batch.metrics().add(Json.read(record.value(), Metric.class));
      } else {
        batch.logs().add(Json.read(record.value(), LogLine.class));
      }
    } catch (IOException unreadable) {
      LOG.atWarn().setCause(unreadable).log("A record of {} cannot be read", record.topic());
    }
  }
}
