package io.trainyard.node.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.AuditReport.Violation;
import io.trainyard.contract.cluster.AuditReport.WaitingRun;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.messaging.AuditJournalReader;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.blob.CorruptBlobException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AuditorTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Owner OWNER = new Owner("worker-1", 0);

  private final List<JournalEntry> journal = new ArrayList<>();
  private final Set<String> damaged = new HashSet<>();
  private String reason = "waits for a free worker";
  private @Nullable RunRegistry current;

  AuditorTest() {
    append(new WorkerStarted("worker-1", "http://127.0.0.1:8000", 100));
  }

  private AuditorTest append(JournalEvent... events) {
    for (JournalEvent event : events) {
      journal.add(new JournalEntry(journal.size(), NOON.plusSeconds(journal.size()), event));
    }
    return this;
  }

  private AuditorTest submitted(String id) {
    return append(Submitted.of(id, RunScenario.spec(), "hash"));
  }

  private AuditorTest learning(String id) {
    return submitted(id)
        .append(
            new JournalEvent.AttemptOpened(id, 1, "worker-1", "dataset", null),
            new Claimed(id, 1, OWNER),
            new Started(id, 1, OWNER, 0, RunScenario.START, RunScenario.START),
            new CheckpointSaved(
                id, 1, OWNER, new Checkpoint("c-" + id, 1, 1, 10, null, null, null)));
  }

  private RunRegistry replayed() {
    RunRegistry registry = RunRegistry.EMPTY;
    for (JournalEntry entry : journal) {
      registry = JournalReducer.apply(registry, entry).registry();
    }
    return registry;
  }

  private void replay(long last, AuditJournalReader.Listener listener) {
    journal.stream().filter(entry -> entry.offset() <= last).forEach(listener::entry);
  }

  private void verify(String blob) {
    if (damaged.contains(blob)) {
      throw new CorruptBlobException(blob, "it is not there");
    }
  }

  private Auditor auditor(AuditJournalReader.Source source) {
    RunRegistry registry = current == null ? replayed() : current;
    return new Auditor(
        new Auditor.AuditSources(
            () -> registry, source, this::verify, (run, b) -> reason, () -> 3, () -> 4),
        Clock.fixed(NOON.plus(Duration.ofMinutes(20)), ZoneOffset.UTC),
        () -> 0);
  }

  private AuditReport audit() {
    return auditor(this::replay).audit(Duration.ofMinutes(10));
  }

  @Test
  void healthyClusterHasNoViolations() {
    learning("a").learning("b").append(new Succeeded("b", 1, OWNER, RunScenario.result()));

    AuditReport report = audit();

    assertThat(report.violations()).isEmpty();
    assertThat(report.status()).isEqualTo("ok");
    assertThat(report.events()).isEqualTo(12);
    assertThat(report.runs()).isEqualTo(2);
    assertThat(report.checkpointsVerified()).isEqualTo(1);
    assertThat(report.modelsVerified()).isEqualTo(1);
    assertThat(report.underReplicated()).isEqualTo(3);
    assertThat(report.unnamed()).isEqualTo(4);
  }

  @Test
  void eventsAppendedDuringTheAuditAreIgnored() {
    learning("a");
    current = replayed();
    append(new CancelRequested("a", null, null));

    assertThat(audit().violations()).isEmpty();
  }

  @Test
  void damagedCheckpointOrModelIsAViolation() {
    learning("a").learning("b").append(new Succeeded("b", 1, OWNER, RunScenario.result()));
    damaged.addAll(List.of("c-a", "m"));

    AuditReport report = audit();

    assertThat(report.status()).isEqualTo("violations");
    assertThat(report.violations())
        .extracting(Violation::invariant, Violation::runId)
        .containsExactlyInAnyOrder(tuple("I4", "a"), tuple("I4", "b"));
    assertThat(report.checkpointsVerified() + report.modelsVerified()).isZero();
  }

  @Test
  void checkpointThatItsRunDroppedDuringTheAuditMayBeGone() {
    learning("a").learning("b");
    Consumer<String> slowVerifier =
        blob -> {
          append(new Succeeded("a", 1, OWNER, RunScenario.result()));
          throw new CorruptBlobException(blob, "it is not there");
        };
    Auditor auditor =
        new Auditor(
            new Auditor.AuditSources(
                this::replayed, this::replay, slowVerifier, (run, b) -> reason, () -> 0, () -> 0),
            Clock.fixed(NOON, ZoneOffset.UTC),
            () -> 0);

    assertThat(auditor.audit(Duration.ofMinutes(10)).violations())
        .extracting(Violation::invariant, Violation::runId)
        .containsExactly(tuple("I4", "b"));
  }

  @Test
  void registryThatDiffersFromTheJournalIsAViolation() {
    submitted("a").submitted("b");
    List<JournalEntry> whole = List.copyOf(journal);
    append(new CancelRequested("a", null, null));
    current = replayed();
    journal.clear();
    journal.addAll(whole);
    append(new CancelRequested("b", null, null));

    assertThat(audit().violations())
        .filteredOn(violation -> !violation.runId().isEmpty())
        .extracting(Violation::invariant, Violation::runId)
        .containsExactly(tuple("FOLD", "a"), tuple("FOLD", "b"));
  }

  @Test
  void activeRunWithoutAReasonIsAViolation() {
    submitted("a").submitted("b").submitted("c");
    append(new PauseRequested("b", null), new CancelRequested("c", null, null));
    reason = " ";

    assertThat(audit().violations())
        .containsExactly(new Violation("I7", "a", "It is QUEUED without a reason."));
  }

  @Test
  void listsRunsThatWaitForLong() {
    submitted("a").learning("b");

    AuditReport report = audit();

    assertThat(report.waiting())
        .containsExactly(new WaitingRun("a", RunState.QUEUED, 19, "waits for a free worker"));
    assertThat(report.violations()).isEmpty();
  }

  @Test
  void leavingAFinalStateIsAViolation() {
    submitted("a").append(new CancelRequested("a", null, null), new PauseRequested("a", null));
    AuditFindings findings = new AuditFindings();
    List<RunRegistry> registries = new ArrayList<>();
    // These rules drop a run's final state when a pause is requested.
    JournalReplayAudit audit =
        new JournalReplayAudit(
            findings,
            (registry, entry) -> {
              registries.add(registry);
              return entry.event() instanceof PauseRequested
                  ? registries.get(2)
                  : JournalReducer.apply(registry, entry).registry();
            });

    replay(journal.size(), audit);

    assertThat(findings.violations())
        .containsExactly(
            new Violation(
                "I1", "a", "It ended as CANCELLED but became QUEUED at offset 3 of the journal."));
  }

  @Test
  void endedRunMayBeRemoved() {
    submitted("a").append(new CancelRequested("a", null, null), new Removed("a"));

    assertThat(audit().violations()).isEmpty();
  }

  @Test
  void onlyOneAuditRunsAtATime() {
    List<Throwable> second = new ArrayList<>();
    Auditor[] only = new Auditor[1];
    only[0] =
        auditor((last, listener) -> {
          try {
            only[0].audit(Duration.ofMinutes(1));
          } catch (TrainyardException e) {
            second.add(e);
          }
          replay(last, listener);
        });

    AuditReport first = only[0].audit(Duration.ofMinutes(1));

    assertThat(first.ok()).isTrue();
    assertThat(second)
        .singleElement()
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BUSY));
  }

  @Test
  void nextAuditCanStartAfterAFailedOne() {
    Auditor failing =
        auditor((last, listener) -> {
          throw new TrainyardException(ErrorCode.KAFKA_UNAVAILABLE, "No broker answers.");
        });

    for (int audit = 0; audit < 2; audit++) {
      assertThatThrownBy(() -> failing.audit(Duration.ofMinutes(1)))
          .isInstanceOfSatisfying(
              TrainyardException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.KAFKA_UNAVAILABLE));
    }
  }
}
