package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The journal on the brokers: all events that were written, in their order. */
public final class VirtualBrokerJournal {
  private final VirtualTime time;
  private final List<JournalEntry> journalEntries = new ArrayList<>();
  private final List<EventDecision> decisions = new ArrayList<>();
  private final List<Runnable> readers = new ArrayList<>();
  private BiConsumer<JournalEntry, Boolean> listener = (entry, counted) -> {};
  private RunRegistry registry = RunRegistry.EMPTY;

  public VirtualBrokerJournal(VirtualTime time) {
    this.time = time;
  }

  /** Writes an event at once and returns its offset. */
  public long append(JournalEvent event) {
    JournalEntry entry = new JournalEntry(journalEntries.size(), time.instant(), event);
    JournalReducer.Transition transition = JournalReducer.apply(registry, entry);
    journalEntries.add(entry);
    decisions.add(transition.decision());
    registry = transition.registry();
    listener.accept(entry, transition.decision().counted());
    List.copyOf(readers).forEach(Runnable::run);
    return entry.offset();
  }

  /** The offset of the next event. */
  public long end() {
    return journalEntries.size();
  }

  public JournalEntry entry(long offset) {
    return journalEntries.get((int) offset);
  }

  public List<JournalEntry> entries() {
    return List.copyOf(journalEntries);
  }

  /** The decision on the event at this offset. */
  public EventDecision decision(long offset) {
    return decisions.get((int) offset);
  }

  /** The run registry after the last event. */
  public RunRegistry registry() {
    return registry;
  }

  /** The listener receives each event and whether it counts, before any process reads it. */
  void onEntry(BiConsumer<JournalEntry, Boolean> newListener) {
    listener = newListener;
  }

  void onAppend(Runnable reader) {
    readers.add(reader);
  }

  void removeReader(Runnable reader) {
    readers.remove(reader);
  }
}
