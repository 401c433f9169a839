package io.trainyard.tools.soak;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records the requests of the soak and their outcomes. Thread-safe. */
final class SoakRequestLog {
  private final List<String> accepted = new ArrayList<>();
  private final Map<String, Integer> refused = new TreeMap<>();
  private final Map<String, Integer> orders = new TreeMap<>();
  private final List<String> unexpected = new ArrayList<>();
  private final Set<String> deleted = new HashSet<>();

  synchronized void accepted(String runId) {
    accepted.add(runId);
  }

  /** Counts a refused submission; it is unexpected unless an outage explains it. */
  synchronized void refused(TrainyardException why) {
    refused.merge(why.code().name(), 1, Integer::sum);
    if (!isOutage(why)) {
      unexpected.add("A submission was refused: " + describe(why));
    }
  }

  synchronized void requestAccepted(String what) {
    orders.merge(what, 1, Integer::sum);
  }

  synchronized void requestRefused(String what, TrainyardException why) {
    orders.merge(what + " refused", 1, Integer::sum);
    if (!isOutage(why) && why.code() != ErrorCode.ILLEGAL_TRANSITION) {
      unexpected.add("The request to " + what + " a run was refused: " + describe(why));
    }
  }

  /** The soak is about to delete this run. */
  synchronized void deleting(String runId) {
    deleted.add(runId);
  }

  /** Returns whether a request failed because the soak has deleted its run. */
  synchronized boolean isExplainedByDeletion(String runId, TrainyardException why) {
    return why.code() == ErrorCode.RUN_NOT_FOUND && deleted.contains(runId);
  }

  synchronized void addUnexpected(String what) {
    unexpected.add(what);
  }

  private static boolean isOutage(TrainyardException why) {
    return why.code().type() == ErrorType.EXTERNAL || why.code().type() == ErrorType.RESOURCES;
  }

  private static String describe(TrainyardException why) {
    return why.code() + " " + why.problem().detail();
  }

  synchronized List<String> accepted() {
    return List.copyOf(accepted);
  }

  synchronized Map<String, Integer> refused() {
    return Map.copyOf(refused);
  }

  synchronized Map<String, Integer> requests() {
    return Map.copyOf(orders);
  }

  synchronized List<String> unexpected() {
    return List.copyOf(unexpected);
  }
}
