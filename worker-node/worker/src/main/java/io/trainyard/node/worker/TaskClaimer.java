package io.trainyard.node.worker;

import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what to do with each task: claims the attempt if it is open and the slot is free, else
 * declines or skips it. Runs on the worker's thread, except for {@link #offer}.
 *
 * @param onClaimed called with each task whose claim has won
 */
record TaskClaimer(WorkerContext context, Owner owner, Slot slot, Consumer<Task> onClaimed) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskClaimer.class);

  /**
   * Completes when the journal has decided who gets the attempt; then the task's offset may be
   * committed. Any thread may call.
   */
  CompletableFuture<Void> offer(Task task) {
    CompletableFuture<Void> decided = new CompletableFuture<>();
    Journal journal = context.journal();
    context
        .executor()
        .whenDone(
            journal.whenApplied(task.openedAt()),
            registry -> decide(task, journal.registry(), decided),
            decided::completeExceptionally);
    return decided;
  }

  private void decide(Task task, RunRegistry registry, CompletableFuture<Void> decided) {
    AttemptOwnership ownership = new AttemptOwnership(task.runId(), task.attempt(), owner);
    if (context.journal().needsUpgrade() || !ownership.isOpen(registry)) {
      // Without the key runId, so that it is not among the lines of a script.
      LOG.info("skipped attempt {} of {}, which is no longer open", task.attempt(), task.runId());
      decided.complete(null);
      return;
    }
    Optional<String> refusal = reserve(task, registry);
    if (refusal.isEmpty()) {
      Claimed claimed = new Claimed(task.runId(), task.attempt(), owner);
      context
          .appender()
          .append(claimed, ownership::isOpen, now -> settle(task, ownership.isOwner(now), decided));
    } else {
      String why = owner.workerId() + " " + refusal.get();
      Declined declined = new Declined(task.runId(), task.attempt(), owner, why);
      context.appender().append(declined, ownership::isOpen, now -> decided.complete(null));
    }
  }

  /** Asks about the run in the journal, because a task may have been meant for another worker. */
  private Optional<String> reserve(Task task, RunRegistry registry) {
    if (!slot.take(task)) {
      return Optional.of("was busy");
    }
    Run run = registry.find(task.runId()).orElseThrow();
    Optional<String> refusal = context.dependencies().backend().reserve(run);
    refusal.ifPresent(why -> slot.release());
    return refusal;
  }

  /** Of several claims, the first in the journal wins. */
  private void settle(Task task, boolean won, CompletableFuture<Void> decided) {
    if (won) {
      onClaimed.accept(task);
    } else {
      context.dependencies().backend().release();
      slot.release();
    }
    decided.complete(null);
  }
}
