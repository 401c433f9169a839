package io.trainyard.node.messaging;

import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.RecordCodec.Decoded;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.store.log.LogRecord;
import java.time.Instant;
import java.util.Optional;

/** Converts journal records to events, in the same way for every reader. */
final class JournalRecordDecoder {
  private JournalRecordDecoder() {}

  /** An event with a missing field counts as unreadable: applying it would fail on every node. */
  static Decoded<JournalEvent> decode(LogRecord record) {
    Decoded<JournalEvent> decoded = record.decode(JournalEvent.class);
    Optional<String> lacks =
        decoded instanceof Decoded.Ours<JournalEvent> ours
            ? Complete.lacks(ours.value())
            : Optional.empty();
    return lacks.isPresent() ? new Decoded.Unreadable<>("lacks " + lacks.get()) : decoded;
  }

  /** Checks an event before it is written: a missing field would stop every node that reads it. */
  static JournalEvent requireComplete(JournalEvent event) {
    Complete.lacks(event)
        .ifPresent(field -> {
          throw new IllegalArgumentException("an event lacks " + field);
        });
    return event;
  }

  static JournalEntry toEntry(LogRecord record, JournalEvent event) {
    return new JournalEntry(record.offset(), Instant.ofEpochMilli(record.timestamp()), event);
  }
}
