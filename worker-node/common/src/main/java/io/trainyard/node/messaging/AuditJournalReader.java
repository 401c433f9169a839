package io.trainyard.node.messaging;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads the journal once from its beginning with its own reader. Blocks the calling thread. */
public record AuditJournalReader(RecordLog log, LongSupplier nanos) {
  private static final Duration POLL = Duration.ofMillis(200);

  private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(30);

  public interface Listener {
    void entry(JournalEntry entry);

    /** A record that is foreign or that this version cannot read. */
    void skipped(long offset);
  }

  @FunctionalInterface
  public interface Source {
    void replay(long last, Listener listener);
  }

  /**
   * Reads all records up to and including this offset, which must exist.
   *
   * @throws TrainyardException KAFKA_UNAVAILABLE if no record arrives for 30 s
   */
  public void replay(long last, Listener listener) {
    try (LogReader reader = log.reader("audit", Reading.REPLAY)) {
      reader.assign(List.of(Partition.JOURNAL));
      readUntil(reader, last, listener);
    } catch (LogException e) {
      throw unavailable(e.getMessage(), e);
    }
  }

  private void readUntil(LogReader reader, long last, Listener listener) {
    long read = -1;
    long lastArrival = nanos.getAsLong();
    while (read < last) {
      List<LogRecord> records = reader.poll(POLL);
      if (!records.isEmpty()) {
        lastArrival = nanos.getAsLong();
      } else if (nanos.getAsLong() - lastArrival > SILENCE_TIMEOUT.toNanos()) {
        throw unavailable("no record arrived after offset " + read, null);
      }
      for (LogRecord record : records) {
        if (record.offset() <= last) {
          deliver(record, listener);
        }
        read = record.offset();
      }
    }
  }

  private static void deliver(LogRecord record, Listener listener) {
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
