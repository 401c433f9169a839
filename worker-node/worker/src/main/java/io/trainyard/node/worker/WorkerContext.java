package io.trainyard.node.worker;

import io.trainyard.node.messaging.Journal;

/** What the parts of a worker's logic share. */
record WorkerContext(
    WorkerDependencies dependencies,
    WorkerExecutor executor,
    JournalAvailability availability,
    JournalEndPoller journalPoller,
    JournalEventAppender appender) {

  /** Also starts to poll the end of the journal. */
  static WorkerContext start(WorkerDependencies dependencies) {
    Journal journal = dependencies.journal();
    WorkerExecutor executor = new WorkerExecutor(dependencies.timer());
    JournalAvailability availability = new JournalAvailability(executor.nanoTime());
    JournalEndPoller journalPoller = new JournalEndPoller(journal, executor, availability);
    journalPoller.start();
    return new WorkerContext(
        dependencies,
        executor,
        availability,
        journalPoller,
        new JournalEventAppender(
            journal, executor, () -> availability.isAvailable(executor.nanoTime())));
  }

  Journal journal() {
    return dependencies.journal();
  }
}
