package io.trainyard.node.master;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.messaging.JournalException;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A journal in memory that applies events with the real rules. For one thread. */
public final class InMemoryJournal implements Journal {
  public final RunScenario scenario = new RunScenario();
  public final List<JournalEvent> appended = new ArrayList<>();
  boolean unacknowledged;
  public boolean reachable = true;
  public boolean upgradeNeeded;

  @Override
  public CompletableFuture<AppliedEvent> append(JournalEvent event) {
    appended.add(event);
    if (unacknowledged) {
      return new CompletableFuture<>();
    }
    if (!reachable) {
      return CompletableFuture.failedFuture(
          new JournalException("no answer", new IllegalStateException("no broker")));
    }
    scenario.then(event);
    return CompletableFuture.completedFuture(
        new AppliedEvent(scenario.registry().offset(), scenario.decision(), scenario.registry()));
  }

  @Override
  public RunRegistry registry() {
    return scenario.registry();
  }

  @Override
  public CompletableFuture<RunRegistry> whenApplied(long offset) {
    return CompletableFuture.completedFuture(scenario.registry());
  }

  @Override
  public CompletableFuture<Long> readEndOffset() {
    return CompletableFuture.completedFuture(scenario.registry().offset() + 1);
  }

  @Override
  public void listen(Listener listener) {
    throw new UnsupportedOperationException("not used in this test");
  }

  @Override
  public boolean needsUpgrade() {
    return upgradeNeeded;
  }
}
