package io.trainyard.faults;

import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.log.RecordLog;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Replays the journal from its beginning with the nodes' own reducer, and records ends and
 * resumptions of runs. Thread-safe.
 */
final class JournalObserver implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 60;

  private final LogJournal journal;
  private final List<String> ended = new CopyOnWriteArrayList<>();
  private final List<Resumption> resumptions = new CopyOnWriteArrayList<>();
  // Only for the thread that applies events.
  private RunRegistry previous = RunRegistry.EMPTY;

  /**
   * A Started event that counted.
   *
   * @param saved the iteration of the run's newest checkpoint at that time, or 0
   */
  record Resumption(String run, int attempt, long resumedFrom, long saved) {}

  JournalObserver(RecordLog log) {
    this.journal = new LogJournal(log);
    journal.listen(this::onApplied);
    // registry() waits until the events are applied.
    var _ = journal.start();
  }

  private void onApplied(JournalEntry entry, EventDecision decision, RunRegistry registry) {
    if (decision.counted() && entry.event() instanceof RunEvent event) {
      boolean hadEnded = previous.find(event.runId()).map(Run::hasEnded).orElse(false);
      boolean hasEnded = registry.find(event.runId()).map(Run::hasEnded).orElse(true);
      if (hasEnded && !hadEnded) {
        ended.add(event.runId());
      }
      if (event instanceof Started started) {
        resumptions.add(
            new Resumption(
                started.runId(), started.attempt(), started.resumedFrom(), saved(started)));
      }
    }
    previous = registry;
  }

  private long saved(Started started) {
    return previous
        .find(started.runId())
        .flatMap(Run::resumeCheckpoint)
        .map(Checkpoint::iteration)
        .orElse(0L);
  }

  /** The run registry after all events that are in the journal now. */
  RunRegistry registry() {
    try {
      long end = journal.readEndOffset().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return journal.whenApplied(end - 1).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the journal cannot be read", e);
    }
  }

  Run run(String id) {
    return registry()
        .find(id)
        .orElseThrow(() -> new AssertionError("the journal has no run " + id));
  }

  /** How often the run has entered a terminal state. */
  long countEnds(String run) {
    return ended.stream().filter(run::equals).count();
  }

  List<Resumption> resumptions(String run) {
    return resumptions.stream().filter(resumption -> resumption.run().equals(run)).toList();
  }

  @Override
  public void close() {
    journal.close();
  }
}
