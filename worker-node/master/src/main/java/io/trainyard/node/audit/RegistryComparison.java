package io.trainyard.node.audit;

import io.trainyard.node.audit.AuditFindings.Invariant;
import io.trainyard.node.run.RunRegistry;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the master's current registry with the one replayed up to the same offset. */
record RegistryComparison(RunRegistry current, RunRegistry replayed) {

  void report(AuditFindings findings) {
    for (String id : ids()) {
      String what = difference(id);
      if (what != null) {
        findings.add(Invariant.FOLD, id, what);
      }
    }
    compare(findings, "order of runs", current.submissionOrder(), replayed.submissionOrder());
    compare(findings, "queue", current.queued().lanes(), replayed.queued().lanes());
    compare(findings, "list of dispatched runs", current.dispatched(), replayed.dispatched());
    compare(findings, "list of removed runs", current.removed(), replayed.removed());
    compare(findings, "list of workers", current.workers(), replayed.workers());
    compare(findings, "list of labels", current.labels(), replayed.labels());
    compare(findings, "list of searches", current.searches(), replayed.searches());
    compare(findings, "offset", current.offset(), replayed.offset());
  }

  private Set<String> ids() {
    Set<String> ids = new HashSet<>(current.runs().keySet());
    ids.addAll(replayed.runs().keySet());
    return new TreeSet<>(ids);
  }

  private @Nullable String difference(String id) {
    if (current.find(id).equals(replayed.find(id))) {
      return null;
    }
    return "The master says it is "
        + state(current, id)
        + ", its journal says "
        + state(replayed, id);
  }

  private static String state(RunRegistry registry, String id) {
    return registry
        .find(id)
        .map(run -> run.state() + " in attempt " + run.attemptNumber() + " (" + run.reason() + ")")
        .orElse("unknown");
  }

  private static void compare(
      AuditFindings findings, String name, Object current, Object replayed) {
    if (!Objects.equals(current, replayed)) {
      findings.add(Invariant.FOLD, "", "The master's " + name + " differs from its journal.");
    }
  }
}
