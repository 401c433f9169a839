package io.trainyard.node.messaging;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.run.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the journal once from its beginning with its own consumer. Blocks the calling thread. */
public final class AuditJournalReader {
  private static final TopicPartition JOURNAL = new TopicPartition(Topics.JOURNAL.topicName(), 0);
  private static final Duration POLL = Duration.ofMillis(200);

  /** How long to wait for the next record. */
  private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(30);

  private final KafkaClients clients;
  private final LongSupplier nanos;

  public AuditJournalReader(KafkaClients clients, LongSupplier nanos) {
    this.clients = clients;
    this.nanos = nanos;
  }

  /** Receives all records in the journal's order. */
  public interface Listener {
    void entry(JournalEntry entry);

    /** A record that is foreign or that this version cannot read. */
    void skipped(long offset);
  }

  @FunctionalInterface
  public interface Source {
    /** Reads all records up to and including this offset. */
    void replay(long last, Listener listener);
  }

  /**
   * Reads all records up to and including this offset, which must exist.
   *
   * @throws TrainyardException KAFKA_UNAVAILABLE if no record arrives for 30 s
   */
  public void replay(long last, Listener listener) {
    try (KafkaConsumer<String, byte[]> consumer = clients.journalReader("audit", Map.of())) {
      consumer.assign(List.of(JOURNAL));
      consumer.seekToBeginning(List.of(JOURNAL));
      readUntil(consumer, last, listener);
    } catch (KafkaException e) {
      throw unavailable(e.getMessage(), e);
    }
  }

  private void readUntil(KafkaConsumer<String, byte[]> consumer, long last, Listener listener) {
    long read = -1;
    long lastArrival = nanos.getAsLong();
    while (read < last) {
      ConsumerRecords<String, byte[]> records = consumer.poll(POLL);
      if (!records.isEmpty()) {
        lastArrival = nanos.getAsLong();
      } else if (nanos.getAsLong() - lastArrival > SILENCE_TIMEOUT.toNanos()) {
        throw unavailable("no record arrived after offset " + read, null);
      }
      for (ConsumerRecord<String, byte[]> record : records) {
        if (record.offset() <= last) {
          deliver(record, listener);
        }
        read = record.offset();
      }
    }
  }

  private static void deliver(ConsumerRecord<String, byte[]> record, Listener listener) {
    if (JournalRecordDecoder.decode(record)
        instanceof RecordCodec.Decoded.Ours<JournalEvent> ours) {
      listener.entry(JournalRecordDecoder.toEntry(record, ours.value()));
    } else {
      listener.skipped(record.offset());
    }
  }

  private static TrainyardException unavailable(@Nullable String why, @Nullable Throwable cause) {
    return new TrainyardException(
        ErrorCode.KAFKA_UNAVAILABLE, "The journal cannot be read again: " + why + ".", cause);
  }
}
