package io.trainyard.node.worker;

import io.trainyard.node.messaging.Journal;
import java.util.concurrent.atomic.AtomicLong;

/** What the parts of a worker's logic share. */
record WorkerContext(
    WorkerDependencies dependencies,
    WorkerExecutor executor,
    JournalAvailability availability,
    JournalEventAppender appender,
    AtomicLong suspendedSeconds) {

  /** Also starts to poll the end of the journal. */
  static WorkerContext start(WorkerDependencies dependencies) {
    Journal journal = dependencies.journal();
    WorkerExecutor executor = new WorkerExecutor(dependencies.timer());
    JournalAvailability availability = new JournalAvailability(executor.nanoTime());
    executor.executeEvery(
        JournalAvailability.POLL_INTERVAL, () -> availability.poll(journal, executor));
    JournalEventAppender appender =
        new JournalEventAppender(
            journal, executor, () -> availability.isAvailable(executor.nanoTime()));
    return new WorkerContext(dependencies, executor, availability, appender, new AtomicLong());
  }

  Journal journal() {
    return dependencies.journal();
  }
}
