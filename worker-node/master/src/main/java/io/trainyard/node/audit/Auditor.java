package io.trainyard.node.audit;

import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.AuditReport.Violation;
import io.trainyard.contract.cluster.AuditReport.WaitingRun;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.audit.AuditFindings.Invariant;
import io.trainyard.node.messaging.AuditJournalReader;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Audits;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Audits a running cluster: reads the master's current registry, then replays the journal up to the
 * same offset and compares both. Safe for use by any thread; one audit at a time.
 */
public final class Auditor implements Audits {
  private final AuditSources sources;
  private final Clock clock;
  private final LongSupplier nanos;
  private final Semaphore auditPermit = new Semaphore(1);

  /**
   * What an audit reads.
   *
   * @param journal is replayed from its beginning
   * @param verifier throws CorruptBlobException if the blob with an id is damaged or missing
   * @param reasons why runs are in their state, as users see it
   */
  public record AuditSources(
      Supplier<RunRegistry> currentRegistry,
      AuditJournalReader.Source journal,
      Consumer<String> verifier,
      BiFunction<Run, RunRegistry, String> reasons,
      IntSupplier underReplicatedBlobs,
      IntSupplier unreferencedBlobs) {}

  public Auditor(AuditSources sources, Clock clock, LongSupplier nanos) {
    this.sources = sources;
    this.clock = clock;
    this.nanos = nanos;
  }

  @Override
  public AuditReport audit(Duration waiting) {
    if (!auditPermit.tryAcquire()) {
      throw new TrainyardException(
          ErrorCode.BUSY, "Another audit is running; try again when it has finished.");
    }
    try {
      return runAudit(waiting);
    } finally {
      auditPermit.release();
    }
  }

  private AuditReport runAudit(Duration longest) {
    long from = nanos.getAsLong();
    AuditFindings findings = new AuditFindings();
    RunRegistry current = sources.currentRegistry().get();
    JournalReplayAudit journal = new JournalReplayAudit(findings);
    sources.journal().replay(current.offset(), journal);
    RunRegistry replayed = journal.registry();
    journal.compareWith(current);
    List<WaitingRun> waiting = checkReasons(replayed, findings, longest);
    StoredBlobCheck blobs = new StoredBlobCheck(sources.verifier(), sources.currentRegistry());
    blobs.verify(replayed, findings);
    int underReplicated = sources.underReplicatedBlobs().getAsInt();
    int unreferenced = sources.unreferencedBlobs().getAsInt();
    List<Violation> violations = findings.violations();
    return new AuditReport(
        violations.isEmpty() ? AuditReport.OK : AuditReport.VIOLATIONS,
        journal.events(),
        replayed.runs().size(),
        blobs.verifiedCheckpoints(),
        blobs.verifiedModels(),
        underReplicated,
        unreferenced,
        waiting,
        violations,
        (nanos.getAsLong() - from) / 1e9);
  }

  /**
   * Checks that every run that is neither paused nor finished has a reason for its state. Returns
   * the runs that have been QUEUED or STARTING for too long, oldest first.
   */
  private List<WaitingRun> checkReasons(
      RunRegistry registry, AuditFindings findings, Duration longest) {
    Instant now = clock.instant();
    List<WaitingRun> waiting = new ArrayList<>();
    for (String id : registry.submissionOrder().values()) {
      Run run = registry.find(id).orElse(null);
      if (run == null || run.hasEnded() || run.state() == RunState.PAUSED) {
        continue;
      }
      String reason = sources.reasons().apply(run, registry);
      if (reason.isBlank()) {
        findings.add(Invariant.I7, run.id(), "It is " + run.state() + " without a reason.");
      }
      Duration time = Duration.between(run.since(), now);
      boolean waits = run.state() == RunState.QUEUED || run.state() == RunState.STARTING;
      if (waits && time.compareTo(longest) > 0 && waiting.size() < AuditFindings.MAX_FINDINGS) {
        waiting.add(new WaitingRun(run.id(), run.state(), time.toMinutes(), reason));
      }
    }
    return waiting;
  }
}
