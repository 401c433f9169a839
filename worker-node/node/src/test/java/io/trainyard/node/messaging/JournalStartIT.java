package io.trainyard.node.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.live.JournalRunStates;
import io.trainyard.node.live.LiveStream;
import io.trainyard.node.live.LiveStreamLimits;
import io.trainyard.node.run.FinishedRun;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** Measures how long a starting node needs to replay the journal of 10,000 old runs. */
@Tag("long")
@Tag("release")
@WithBothStores
@SuppressWarnings("NullAway.Init")
class JournalStartIT {
  private static final int RUNS = 10_000;
  private static final int CHECKPOINTS = 5;
  private static final Owner OWNER = new Owner("worker-1", 0);
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static RecordLog log;

  @Parameter TestStores stores;

  @BeforeParameterizedClassInvocation
  static void start(TestStores stores) {
    log = stores.emptyLog();
    writeOldRuns();
  }

  @Test
  void replaysAllRunsInOrder() throws Exception {
    try (LogJournal journal = new LogJournal(log);
        LiveStream live =
            new LiveStream(
                log,
                "cluster",
                new JournalRunStates(journal),
                new SimpleMeterRegistry(),
                new LiveStreamLimits(1, 1_024, LIMIT))) {
      long start = System.nanoTime();
      RunRegistry registry = journal.start().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      System.out.printf(
          "replayed up to offset %d in %d ms%n",
          registry.offset(), (System.nanoTime() - start) / 1_000_000);

      assertThat(registry.runs().values())
          .hasSize(RUNS)
          .allMatch(run -> run.state() == RunState.SUCCEEDED);
      assertThat(registry.newestFirst().limit(1)).first().returns("run-9999", Run::id);
    }
  }

  private static void writeOldRuns() {
    RecordSender sender = new RecordSender(log, "old-runs", LIMIT);
    List<CompletableFuture<?>> sent = new ArrayList<>();
    sent.add(send(sender, new WorkerStarted("worker-1", "http://127.0.0.1:8000", 1)));
    for (int i = 0; i < RUNS; i++) {
      for (JournalEvent event : run("run-" + i).events()) {
        sent.add(send(sender, event));
      }
      if (i % 1_000 == 0) {
        // A writer holds only so many records.
        sent.getLast().join();
      }
    }
    sent.forEach(CompletableFuture::join);
    sender.close();
  }

  private static CompletableFuture<?> send(RecordSender sender, JournalEvent event) {
    String key = event instanceof RunEvent ofRun ? ofRun.runId() : null;
    return sender.send(Partition.JOURNAL, key, event);
  }

  private static FinishedRun run(String id) {
    return new FinishedRun(
        Submitted.of(id, RunScenario.spec(), "hash"),
        "dataset",
        new Started(id, 1, OWNER, 0, RunScenario.START, RunScenario.START),
        IntStream.rangeClosed(1, CHECKPOINTS)
            .mapToObj(k -> new Checkpoint("c" + k, 4_000_000, k, 400L * k, 0.9, null, null))
            .toList(),
        new Succeeded(id, 1, OWNER, RunScenario.result()));
  }
}
