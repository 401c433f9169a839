package io.trainyard.node.scale;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A journal in memory that keeps its events as JSON, as the broker does. For one thread. */
final class EncodedJournal implements Journal {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private final List<byte[]> records = new ArrayList<>();
  private long bytes;
  private RunRegistry registry = RunRegistry.EMPTY;

  @Override
  public CompletableFuture<AppliedEvent> append(JournalEvent event) {
    byte[] record = Json.bytes(event);
    records.add(record);
    bytes += record.length;
    JournalReducer.Transition transition =
        JournalReducer.apply(registry, entry(records.size() - 1, event));
    registry = transition.registry();
    return CompletableFuture.completedFuture(
        new AppliedEvent(registry.offset(), transition.decision(), registry));
  }

  /** Appends an event and returns its offset. */
  long appendNow(JournalEvent event) {
    return append(event).join().offset();
  }

  /** Replays all events, as a starting node does. */
  RunRegistry replay() throws IOException {
    RunRegistry anew = RunRegistry.EMPTY;
    for (int offset = 0; offset < records.size(); offset++) {
      JournalEvent event = Json.read(records.get(offset), JournalEvent.class);
      anew = JournalReducer.apply(anew, entry(offset, event)).registry();
    }
    return anew;
  }

  int size() {
    return records.size();
  }

  long bytes() {
    return bytes;
  }

  /** Frees the memory that only the broker would need. */
  void dropRecords() {
    records.clear();
  }

  @Override
  public RunRegistry registry() {
    return registry;
  }

  @Override
  public CompletableFuture<RunRegistry> whenApplied(long offset) {
    return CompletableFuture.completedFuture(registry);
  }

  @Override
  public CompletableFuture<Long> readEndOffset() {
    return CompletableFuture.completedFuture(registry.offset() + 1);
  }

  @Override
  public void listen(Listener listener) {
    throw new UnsupportedOperationException("not used here");
  }

  @Override
  public boolean needsUpgrade() {
    return false;
  }

  private static JournalEntry entry(long offset, JournalEvent event) {
    return new JournalEntry(offset, NOON.plusMillis(offset), event);
  }
}
