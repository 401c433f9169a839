package io.trainyard.node.audit;

import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.node.audit.AuditFindings.Invariant;
import io.trainyard.node.messaging.AuditJournalReader;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.JournalReducer;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Replays a journal, checks that ended runs keep their final state, and compares the result with
 * the master's registry. For one thread.
 */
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
    if (entry.event() instanceof RunEvent event && !(event instanceof ScriptEvent.ScriptResumed)) {
      checkFinalState(entry.offset(), before.find(event.runId()), registry.find(event.runId()));
    }
  }

  @Override
  public void skipped(long offset) {
    registry = registry.atOffset(offset);
  }

  private void checkFinalState(long offset, Optional<Run> before, Optional<Run> after) {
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

  /** Compares the master's current registry with the one replayed up to the same offset. */
  void compareWith(RunRegistry current) {
    Set<String> ids = new TreeSet<>(current.runs().keySet());
    ids.addAll(registry.runs().keySet());
    for (String id : ids) {
      if (!current.find(id).equals(registry.find(id))) {
        findings.add(
            Invariant.FOLD,
            id,
            "The master says it is %s, its journal says %s"
                .formatted(state(current, id), state(registry, id)));
      }
    }
    compare("order of runs", current.submissionOrder(), registry.submissionOrder());
    compare("queue", current.queued().lanes(), registry.queued().lanes());
    compare("list of dispatched runs", current.dispatched(), registry.dispatched());
    compare("list of removed runs", current.removed(), registry.removed());
    compare("list of workers", current.workers(), registry.workers());
    compare("list of labels", current.labels(), registry.labels());
    compare("list of searches", current.searches(), registry.searches());
    compare("offset", current.offset(), registry.offset());
  }

  private static String state(RunRegistry registry, String id) {
    return registry
        .find(id)
        .map(run -> run.state() + " in attempt " + run.attemptNumber() + " (" + run.reason() + ")")
        .orElse("unknown");
  }

  private void compare(String name, Object current, Object replayed) {
    if (!Objects.equals(current, replayed)) {
      findings.add(Invariant.FOLD, "", "The master's " + name + " differs from its journal.");
    }
  }
}
