package io.trainyard.store.kafka;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Converts between the types of the log and those of Kafka's client. */
final class KafkaRecords {
  private static final Map<String, Topics> TOPICS =
      Stream.of(Topics.values()).collect(Collectors.toMap(Topics::topicName, topic -> topic));

  private KafkaRecords() {}

  static TopicPartition toKafka(Partition partition) {
    return new TopicPartition(partition.topic().topicName(), partition.number());
  }

  static List<TopicPartition> toKafka(Collection<Partition> partitions) {
    return partitions.stream().map(KafkaRecords::toKafka).toList();
  }

  static Map<TopicPartition, OffsetAndMetadata> toKafka(Map<Partition, Long> offsets) {
    Map<TopicPartition, OffsetAndMetadata> converted = new HashMap<>();
    offsets.forEach(
        (where, offset) -> converted.put(toKafka(where), new OffsetAndMetadata(offset)));
    return converted;
  }

  /**
   * @param timestamp null leaves it to the broker
   */
  static ProducerRecord<String, byte[]> toKafka(NewRecord record, @Nullable Long timestamp) {
    Partition to = record.partition();
    List<Header> headers =
        record.header() == null
            ? List.of()
            : List.of(new RecordHeader(RecordCodec.HEADER, record.header()));
    return new ProducerRecord<>(
        to.topic().topicName(), to.number(), timestamp, record.key(), record.value(), headers);
  }

  static Partition partition(TopicPartition partition) {
    return partition(partition.topic(), partition.partition());
  }

  private static Partition partition(String topic, int number) {
    return new Partition(Objects.requireNonNull(TOPICS.get(topic)), number);
  }

  static Map<Partition, Long> offsets(Map<TopicPartition, Long> offsets) {
    Map<Partition, Long> converted = new HashMap<>();
    offsets.forEach((where, offset) -> converted.put(partition(where), offset));
    return converted;
  }

  static LogRecord record(ConsumerRecord<String, byte[]> record) {
    Header header = record.headers().lastHeader(RecordCodec.HEADER);
    return new LogRecord(
        record.offset(),
        record.timestamp(),
        new NewRecord(
            partition(record.topic(), record.partition()),
            record.key(),
            header == null ? null : header.value(),
            record.value()));
  }

  static LogException failure(KafkaException e) {
    return switch (e) {
      case WakeupException _, InterruptException _ -> new LogException.Interrupted(e);
      case InvalidOffsetException _ -> new LogException.OffsetGone(e.getMessage(), e);
      case FencedInstanceIdException _ -> new LogException.Fenced(e);
      default -> new LogException(e.getMessage(), e);
    };
  }
}
