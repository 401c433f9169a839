package io.trainyard.node.audit;

import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.node.audit.AuditFindings.Invariant;
import io.trainyard.node.messaging.AuditJournalReader;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.Optional;
import java.util.function.BiFunction;

/** Replays a journal and checks that ended runs keep their final state. For one thread. */
final class JournalReplayAudit implements AuditJournalReader.Listener {
  private final AuditFindings findings;
  private final BiFunction<RunRegistry, JournalEntry, RunRegistry> rules;
  private RunRegistry registry = RunRegistry.EMPTY;
  private long events;

  JournalReplayAudit(AuditFindings findings) {
    this(findings, (registry, entry) -> JournalReducer.apply(registry, entry).registry());
  }

  /** Replays with other rules, for tests. */
  JournalReplayAudit(
      AuditFindings findings, BiFunction<RunRegistry, JournalEntry, RunRegistry> rules) {
    this.findings = findings;
    this.rules = rules;
  }

  @Override
  public void entry(JournalEntry entry) {
    events++;
    RunRegistry before = registry;
    registry = rules.apply(before, entry);
    if (entry.event() instanceof RunEvent event) {
      compare(entry.offset(), before.find(event.runId()), registry.find(event.runId()));
    }
  }

  @Override
  public void skipped(long offset) {
    registry = registry.atOffset(offset);
  }

  private void compare(long offset, Optional<Run> before, Optional<Run> after) {
    if (before.isEmpty()) {
      return;
    }
    Run was = before.get();
    if (after.isEmpty()) {
      if (!was.hasEnded()) {
        findings.add(Invariant.I1, was.id(), "It was removed while " + was.state() + at(offset));
      }
      return;
    }
    Run is = after.get();
    if (was.hasEnded() && !was.phase().equals(is.phase())) {
      findings.add(
          Invariant.I1,
          was.id(),
          "It ended as " + was.state() + " but became " + is.state() + at(offset));
    }
  }

  private static String at(long offset) {
    return " at offset " + offset + " of the journal.";
  }

  RunRegistry registry() {
    return registry;
  }

  long events() {
    return events;
  }
}
