package io.trainyard.store.kafka;

import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Kafka consumer as a reader of the log.
 *
 * @param closeTimeout for commits; without any, the time would only go into the open fetch
 */
record KafkaLogReader(KafkaConsumer<String, byte[]> consumer, Duration closeTimeout)
    implements LogReader {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaLogReader.class);

  @Override
  public void assign(Collection<Partition> partitions) {
    consumer.assign(KafkaRecords.toKafka(partitions));
    consumer.resume(consumer.assignment());
  }

  @Override
  public Set<Partition> assignment() {
    return consumer.assignment().stream().map(KafkaRecords::partition).collect(Collectors.toSet());
  }

  @Override
  public void seek(Partition partition, long offset) {
    consumer.seek(KafkaRecords.toKafka(partition), offset);
  }

  @Override
  public void seekToEnd(Partition partition) {
    consumer.seekToEnd(List.of(KafkaRecords.toKafka(partition)));
  }

  @Override
  public List<LogRecord> poll(Duration timeout) {
    List<LogRecord> records = new ArrayList<>();
    ask(() -> consumer.poll(timeout)).forEach(record -> records.add(KafkaRecords.record(record)));
    return records;
  }

  @Override
  public long position(Partition partition) {
    return ask(() -> consumer.position(KafkaRecords.toKafka(partition)));
  }

  @Override
  public long lag(Partition partition) {
    return ask(() -> consumer.currentLag(KafkaRecords.toKafka(partition))).orElse(0);
  }

  @Override
  public Map<Partition, Long> firstOffsets(Collection<Partition> partitions) {
    return KafkaRecords.offsets(
        ask(() -> consumer.beginningOffsets(KafkaRecords.toKafka(partitions))));
  }

  @Override
  public Map<Partition, Long> endOffsets(Collection<Partition> partitions) {
    return KafkaRecords.offsets(ask(() -> consumer.endOffsets(KafkaRecords.toKafka(partitions))));
  }

  @Override
  public void pause(Partition partition) {
    consumer.pause(List.of(KafkaRecords.toKafka(partition)));
  }

  @Override
  public void resume(Partition partition) {
    consumer.resume(List.of(KafkaRecords.toKafka(partition)));
  }

  @Override
  public boolean hasPaused() {
    return !consumer.paused().isEmpty();
  }

  @Override
  public void commit(Map<Partition, Long> nextOffsets) {
    try {
      consumer.commitAsync(KafkaRecords.toKafka(nextOffsets), KafkaLogReader::logFailure);
    } catch (KafkaException e) {
      throw KafkaRecords.failure(e);
    }
  }

  private static void logFailure(Map<?, ?> offsets, @Nullable Exception failure) {
    if (failure != null) {
      LOG.warn("an offset was not committed: {}", failure.getMessage());
    }
  }

  @Override
  public void wakeup() {
    consumer.wakeup();
  }

  @Override
  public void close() {
    consumer.close(CloseOptions.timeout(closeTimeout));
  }

  private static <T> T ask(Supplier<T> request) {
    try {
      return request.get();
    } catch (KafkaException e) {
      throw KafkaRecords.failure(e);
    }
  }
}
