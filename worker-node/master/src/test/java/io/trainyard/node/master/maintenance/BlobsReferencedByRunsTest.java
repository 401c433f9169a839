package io.trainyard.node.master.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunScenario;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BlobsReferencedByRunsTest {
  private static final Checkpoint SAVED = new Checkpoint("c", 7, 2, 16, 0.9, null, null);

  private final RunScenario scenario = new RunScenario();
  private final LaggingJournal journal = new LaggingJournal();

  private BlobsReferencedByRuns names(Duration patience) {
    return new BlobsReferencedByRuns(journal, patience);
  }

  /** The journal has a checkpoint that this node has not applied yet. */
  private void savedElsewhere() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("a", owner);
    journal.catchUp(scenario.registry());
    scenario.then(new CheckpointSaved("a", 1, owner, SAVED));
  }

  @Test
  void failsIfTheRegistryDoesNotCatchUpInTime() {
    savedElsewhere();

    assertThatThrownBy(() -> names(Duration.ZERO).get())
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.KAFKA_UNAVAILABLE));
  }

  @Test
  void waitsUntilTheRegistryHasCaughtUpWithTheBrokers() {
    savedElsewhere();
    CompletableFuture<Set<String>> asked =
        CompletableFuture.supplyAsync(names(Duration.ofMinutes(1)), DaemonThreads.perTask("test"));

    journal.catchUp(scenario.registry());

    assertThat(asked.join()).contains("c");
  }

  @Test
  void failsIfTheJournalHasAnUnreadableRecord() {
    journal.catchUp(scenario.registry());
    journal.upgrade = true;

    assertThatThrownBy(() -> names(Duration.ofMinutes(1)).get())
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED));
  }

  /** A journal whose state advances only when the test says so. */
  private final class LaggingJournal implements Journal {
    private final Map<Long, CompletableFuture<RunRegistry>> waiting = new TreeMap<>();
    private RunRegistry registry = RunRegistry.EMPTY;
    private boolean upgrade;

    synchronized void catchUp(RunRegistry to) {
      registry = to;
      waiting.forEach((offset, future) -> answer(offset, future));
    }

    private void answer(long offset, CompletableFuture<RunRegistry> future) {
      if (offset <= registry.offset()) {
        future.complete(registry);
      }
    }

    @Override
    public synchronized CompletableFuture<RunRegistry> whenApplied(long offset) {
      CompletableFuture<RunRegistry> future =
          waiting.computeIfAbsent(offset, _ -> new CompletableFuture<>());
      answer(offset, future);
      return future;
    }

    @Override
    public synchronized RunRegistry registry() {
      return registry;
    }

    @Override
    public boolean needsUpgrade() {
      return upgrade;
    }

    @Override
    public CompletableFuture<Long> readEndOffset() {
      return CompletableFuture.completedFuture(scenario.registry().offset() + 1);
    }

    @Override
    public CompletableFuture<AppliedEvent> append(JournalEvent event) {
      throw new UnsupportedOperationException("this test appends nothing");
    }

    @Override
    public void listen(Listener listener) {
      throw new UnsupportedOperationException("this test has no listeners");
    }
  }
}
