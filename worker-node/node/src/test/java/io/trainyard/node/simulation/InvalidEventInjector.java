package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.OwnerEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.testing.SampleRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Appends events that must not count: repeated old events, and events with a wrong owner, a wrong
 * attempt number, or before the start.
 */
final class InvalidEventInjector {
  private static final StreamPosition START = new StreamPosition(0, 0);

  private final VirtualBrokerJournal brokerJournal;
  private final VirtualTime time;
  private final Random random;
  private final List<String> counted = new ArrayList<>();

  InvalidEventInjector(VirtualBrokerJournal brokerJournal, VirtualTime time, Random random) {
    this.brokerJournal = brokerJournal;
    this.time = time;
    this.random = random;
  }

  /** Appends several events over a few seconds. */
  void injectBurst() {
    for (int i = 0; i < 12; i++) {
      time.after(
          Duration.ofMillis(random.nextInt(10_000)),
          random.nextBoolean() ? this::repeatOldEvent : this::appendForgedEvent);
    }
  }

  /**
   * Repeats an old event that counted. Users' requests are excluded because they could rightly
   * count again. So are forged events, which may have become valid by now.
   */
  private void repeatOldEvent() {
    List<JournalEvent> old =
        brokerJournal.entries().stream()
            .filter(entry -> brokerJournal.decision(entry.offset()).counted())
            .map(JournalEntry::event)
            .filter(InvalidEventInjector::isRepeatable)
            .toList();
    if (!old.isEmpty()) {
      append(old.get(random.nextInt(old.size())));
    }
  }

  private void append(JournalEvent event) {
    long offset = brokerJournal.append(event);
    if (brokerJournal.decision(offset).counted()) {
      counted.add(offset + " " + event);
    }
  }

  /** The events that counted, which must be none. */
  List<String> counted() {
    return counted;
  }

  private static boolean isRepeatable(JournalEvent event) {
    return event instanceof OwnerEvent
        || event instanceof Submitted
        || event instanceof AttemptOpened;
  }

  private void appendForgedEvent() {
    List<Run> owned =
        brokerJournal.registry().runs().values().stream()
            .filter(run -> run.phase() instanceof RunPhase.Owned)
            .sorted((a, b) -> a.id().compareTo(b.id()))
            .toList();
    if (!owned.isEmpty()) {
      Run run = owned.get(random.nextInt(owned.size()));
      append(forgedEvent(run.id(), (RunPhase.Owned) run.phase()));
    }
  }

  private JournalEvent forgedEvent(String runId, RunPhase.Owned owned) {
    Owner owner = owned.owner();
    Owner wrongOwner =
        random.nextBoolean()
            ? new Owner(owner.workerId(), owner.incarnation() - 1)
            : new Owner("worker-9", owner.incarnation());
    int other = owned.attempt() + (random.nextBoolean() ? 1 : -1);
    return switch (random.nextInt(owned.started() ? 4 : 5)) {
      case 0, 1 -> ownerEvent(runId, owned.attempt(), wrongOwner);
      case 2 -> ownerEvent(runId, other, owner);
      case 3 ->
          new AttemptOpened(
              runId, owned.attempt() + random.nextInt(3), owner.workerId(), "dataset", null);
      default -> eventBeforeStart(runId, owned);
    };
  }

  /** An event of the real owner, but before its Started. */
  private JournalEvent eventBeforeStart(String runId, RunPhase.Owned owned) {
    return random.nextBoolean()
        ? new Succeeded(runId, owned.attempt(), owned.owner(), result())
        : new CheckpointSaved(runId, owned.attempt(), owned.owner(), checkpoint());
  }

  private JournalEvent ownerEvent(String runId, int attempt, Owner owner) {
    return switch (random.nextInt(8)) {
      case 0 -> new Claimed(runId, attempt, owner);
      case 1 -> new Started(runId, attempt, owner, 0, START, START);
      case 2 -> new CheckpointSaved(runId, attempt, owner, checkpoint());
      case 3 -> new Succeeded(runId, attempt, owner, result());
      case 4 ->
          new AttemptFailed(runId, attempt, owner, RunError.of(EndReasons.INTERNAL, "forged"), 0);
      case 6 -> new Imported(runId, null, RunScenario.failedElsewhere("elsewhere"));
      case 5 -> new HandedOver(runId, attempt, owner, EndReasons.SHUTDOWN, 0);
      default -> new AttemptLost(runId, attempt, owner, "forged");
    };
  }

  private static Checkpoint checkpoint() {
    return new Checkpoint("never-stored", 1, 1, 1_000_000, null, null, null);
  }

  private static RunResult result() {
    return SampleRecords.runResult(
        "a-lie", 1, 1, 1, 1, 0, null, 1, 0, List.of(), 1, new PhaseTimes(0, 0, 0, 0, 0));
  }
}
