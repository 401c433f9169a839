package io.trainyard.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunScenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class VirtualNodeJournalTest {
  private final VirtualTime time = new VirtualTime();
  private final VirtualBrokerJournal brokerJournal = new VirtualBrokerJournal(time);
  private final VirtualProcess process = new VirtualProcess("worker-1", time);

  @Test
  void returnsTheDecisionOnAnAppendedEvent() {
    VirtualNodeJournal journal =
        new VirtualNodeJournal(brokerJournal, process, JournalFaults.none());

    CompletableFuture<Journal.AppliedEvent> appliedEvent = journal.append(submitted("r1"));
    assertThat(appliedEvent).isNotDone();
    time.advance(Duration.ofSeconds(1));

    assertThat(appliedEvent.join().decision().counted()).isTrue();
    assertThat(journal.registry().find("r1")).isPresent();
    assertThat(journal.registry()).isEqualTo(brokerJournal.registry());
  }

  @Test
  void unacknowledgedEventIsWrittenButTheAppendFails() {
    VirtualNodeJournal journal =
        new VirtualNodeJournal(
            brokerJournal,
            process,
            new JournalFaults() {
              @Override
              public AppendOutcome fate(String process, JournalEvent event) {
                return AppendOutcome.UNACKNOWLEDGED;
              }
            });

    CompletableFuture<Journal.AppliedEvent> appliedEvent = journal.append(submitted("r1"));
    time.advance(VirtualNodeJournal.LIMIT);

    assertThat(appliedEvent).isCompletedExceptionally();
    assertThat(brokerJournal.registry().find("r1")).isPresent();
  }

  @Test
  void suspendedProcessReadsTheJournalAfterItResumes() {
    VirtualNodeJournal journal =
        new VirtualNodeJournal(brokerJournal, process, JournalFaults.none());
    process.suspend();
    brokerJournal.append(submitted("r1"));
    brokerJournal.append(submitted("r2"));
    time.advance(Duration.ofMinutes(1));
    assertThat(journal.registry().offset()).isEqualTo(-1);

    process.resume();
    time.advance(Duration.ofSeconds(1));

    assertThat(journal.registry().offset()).isEqualTo(1);
  }

  @Test
  void eventSentBeforeTheProcessWasKilledStillArrives() {
    VirtualNodeJournal journal =
        new VirtualNodeJournal(brokerJournal, process, JournalFaults.none());

    CompletableFuture<Journal.AppliedEvent> appliedEvent = journal.append(submitted("r1"));
    process.kill();
    time.advance(Duration.ofMinutes(1));

    assertThat(brokerJournal.end()).isEqualTo(1);
    assertThat(appliedEvent).isNotDone();
  }

  @Test
  void sameSeedProducesTheSameJournal() {
    assertThat(course(7)).isEqualTo(course(7)).isNotEqualTo(course(8));
  }

  private static List<String> course(long seed) {
    VirtualTime time = new VirtualTime();
    VirtualBrokerJournal brokerJournal = new VirtualBrokerJournal(time);
    SeededJournalFaults faults = new SeededJournalFaults(seed, 0.5);
    List<VirtualNodeJournal> journals = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      journals.add(
          new VirtualNodeJournal(brokerJournal, new VirtualProcess("p" + i, time), faults));
    }
    for (int i = 0; i < 30; i++) {
      var _ = journals.get(i % 3).append(submitted("r" + i));
      time.advance(Duration.ofMillis(20));
    }
    time.advance(Duration.ofSeconds(10));
    return brokerJournal.entries().stream().map(Object::toString).toList();
  }

  private static Submitted submitted(String runId) {
    return Submitted.of(runId, RunScenario.spec(), "hash");
  }
}
