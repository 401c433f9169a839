package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.messaging.JournalException;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The journal as one process sees it, with delays and faults. */
public final class VirtualNodeJournal implements Journal {
  /** The time limit of an append, as in the real journal. */
  public static final Duration LIMIT = Duration.ofSeconds(9);

  private static final Duration RETRY = Duration.ofMillis(200);
  private static final Duration ANSWER = Duration.ofMillis(5);

  private final VirtualBrokerJournal brokerJournal;
  private final VirtualProcess process;
  private final JournalFaults faults;
  private final List<Listener> listeners = new ArrayList<>();
  private final Map<Long, CompletableFuture<AppliedEvent>> exact = new HashMap<>();
  private final Map<Long, AppliedEvent> appliedEvents = new HashMap<>();
  private final NavigableMap<Long, List<CompletableFuture<RunRegistry>>> reached = new TreeMap<>();
  private final Runnable reader = this::readNext;
  private Consumer<JournalEvent> proposals = event -> {};
  private RunRegistry registry;
  private boolean reading;
  private boolean upgradeNeeded;

  /** Starts to read the journal from its beginning. */
  public VirtualNodeJournal(
      VirtualBrokerJournal brokerJournal, VirtualProcess process, JournalFaults faults) {
    this(brokerJournal, process, faults, 0);
  }

  /** Starts to read the journal where a worker does that. */
  static VirtualNodeJournal ofWorker(
      VirtualBrokerJournal brokerJournal, VirtualProcess process, JournalFaults faults) {
    long first = brokerJournal.registry().firstNeededOffset();
    return new VirtualNodeJournal(brokerJournal, process, faults, first);
  }

  private VirtualNodeJournal(
      VirtualBrokerJournal brokerJournal,
      VirtualProcess process,
      JournalFaults faults,
      long first) {
    this.registry = RunRegistry.EMPTY.atOffset(first - 1);
    this.brokerJournal = brokerJournal;
    this.process = process;
    this.faults = faults;
    brokerJournal.onAppend(reader);
    readNext();
  }

  /** The listener receives each event when the process appends it, whatever happens to it later. */
  void onPropose(Consumer<JournalEvent> newListener) {
    proposals = newListener;
  }

  @Override
  public CompletableFuture<AppliedEvent> append(JournalEvent event) {
    proposals.accept(event);
    CompletableFuture<AppliedEvent> result = new CompletableFuture<>();
    JournalFaults.AppendOutcome outcome = faults.fate(process.name(), event);
    if (outcome != JournalFaults.AppendOutcome.DROPPED) {
      // Once sent, the record arrives even if the process is killed.
      process
          .time()
          .after(faults.appendDelay(process.name(), event), () -> write(event, outcome, result));
    }
    process.after(
        LIMIT,
        () ->
            result.completeExceptionally(
                new JournalException(
                    "not acknowledged in time", new IllegalStateException("lost"))));
    return result;
  }

  private void write(
      JournalEvent event,
      JournalFaults.AppendOutcome outcome,
      CompletableFuture<AppliedEvent> result) {
    long offset = brokerJournal.append(event);
    if (outcome == JournalFaults.AppendOutcome.WRITTEN_TWICE) {
      brokerJournal.append(event);
    }
    if (outcome != JournalFaults.AppendOutcome.UNACKNOWLEDGED) {
      process.run(() -> {
        var _ = read(offset).thenAccept(result::complete);
      });
    }
  }

  private CompletableFuture<AppliedEvent> read(long offset) {
    AppliedEvent known = appliedEvents.get(offset);
    return known == null
        ? exact.computeIfAbsent(offset, o -> new CompletableFuture<>())
        : CompletableFuture.completedFuture(known);
  }

  @Override
  public RunRegistry registry() {
    return registry;
  }

  @Override
  public CompletableFuture<RunRegistry> whenApplied(long offset) {
    if (registry.offset() >= offset) {
      return CompletableFuture.completedFuture(registry);
    }
    CompletableFuture<RunRegistry> future = new CompletableFuture<>();
    reached.computeIfAbsent(offset, o -> new ArrayList<>()).add(future);
    return future;
  }

  @Override
  public void listen(Listener listener) {
    listeners.add(listener);
  }

  @Override
  public boolean needsUpgrade() {
    return upgradeNeeded;
  }

  /** Pretends that the journal contains a record of a newer version. */
  public void meetNewerRecord() {
    upgradeNeeded = true;
  }

  @Override
  public CompletableFuture<Long> readEndOffset() {
    CompletableFuture<Long> answer = new CompletableFuture<>();
    process.after(
        ANSWER,
        () -> {
          if (faults.canReachJournal(process.name())) {
            answer.complete(brokerJournal.end());
          } else {
            answer.completeExceptionally(new IllegalStateException("no broker answers"));
          }
        });
    return answer;
  }

  /** Reads one record at a time, so that they stay in order. */
  private void readNext() {
    if (!process.isAlive()) {
      brokerJournal.removeReader(reader);
    } else if (!reading && registry.offset() + 1 < brokerJournal.end()) {
      reading = true;
      process.after(faults.readDelay(process.name()), this::fetched);
    }
  }

  private void fetched() {
    reading = false;
    if (!faults.canReachJournal(process.name())) {
      reading = true;
      process.after(RETRY, this::fetched);
      return;
    }
    apply(brokerJournal.entry(registry.offset() + 1));
    readNext();
  }

  private void apply(JournalEntry entry) {
    JournalReducer.Transition transition = JournalReducer.apply(registry, entry);
    registry = transition.registry();
    AppliedEvent appliedEvent = new AppliedEvent(entry.offset(), transition.decision(), registry);
    appliedEvents.put(entry.offset(), appliedEvent);
    listeners.forEach(
        listener -> listener.applied(entry, transition.decision(), transition.registry()));
    CompletableFuture<AppliedEvent> one = exact.remove(entry.offset());
    if (one != null) {
      one.complete(appliedEvent);
    }
    NavigableMap<Long, List<CompletableFuture<RunRegistry>>> head =
        reached.headMap(registry.offset(), true);
    List<CompletableFuture<RunRegistry>> passed = new ArrayList<>();
    head.values().forEach(passed::addAll);
    head.clear();
    passed.forEach(future -> future.complete(transition.registry()));
  }
}
