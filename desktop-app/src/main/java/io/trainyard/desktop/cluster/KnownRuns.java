package io.trainyard.desktop.cluster;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All runs of the cluster, combined from full lists and single answers. Not thread-safe. */
final class KnownRuns {
  private static final Comparator<RunView> NEWEST =
      Comparator.comparing(RunView::submittedAt).thenComparing(RunView::runId).reversed();

  private final Map<String, RunView> runs = new HashMap<>();

  /** Replaces all runs; runs missing in the list were removed. */
  void replaceAll(List<RunView> list) {
    runs.clear();
    update(list);
  }

  int size() {
    return runs.size();
  }

  void update(List<RunView> list) {
    list.forEach(run -> runs.put(run.runId(), run));
  }

  boolean hasQueued() {
    return runs.values().stream().anyMatch(run -> run.state() == RunState.QUEUED);
  }

  boolean haveTrials() {
    return runs.values().stream().anyMatch(run -> run.trial() != null);
  }

  List<RunView> newestFirst() {
    return runs.values().stream().sorted(NEWEST).toList();
  }
}
