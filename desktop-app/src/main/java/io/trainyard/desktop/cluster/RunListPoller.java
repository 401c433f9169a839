package io.trainyard.desktop.cluster;

import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Sort;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Keeps all runs of the cluster up to date, mostly with one small request. The first poll gets only
 * the newest runs, so that the window shows them at once, and the next one gets all. For one
 * thread.
 */
final class RunListPoller {
  static final int PAGE_SIZE = 500;
  private static final int MAX_CHANGED_RUNS = 50;

  /** A list of many pages is loaded less often, so that the load stays the same. */
  private static final Duration INTERVAL_PER_PAGE = Duration.ofSeconds(15);

  /** Until the next full list, labels and progress of some runs can be outdated. */
  private static final int MAX_INTERVALS = 4;

  private static final RunQuery QUEUE =
      RunQuery.all(Sort.PRIORITY, MAX_CHANGED_RUNS, 0).in(RunState.QUEUED);

  private static final Comparator<RunView> NEWEST =
      Comparator.comparing(RunView::submittedAt).thenComparing(RunView::runId).reversed();

  private final Map<String, RunView> known = new HashMap<>();
  private Instant nextFullList = Instant.EPOCH;

  void put(RunView run) {
    known.put(run.runId(), run);
  }

  boolean hasTrials() {
    return known.values().stream().anyMatch(run -> run.trial() != null);
  }

  List<RunView> newestFirst() {
    return known.values().stream().sorted(NEWEST).toList();
  }

  void clear() {
    known.clear();
    nextFullList = Instant.EPOCH;
  }

  /** Asks for what has changed. The function sends a query to the cluster. */
  void poll(Function<RunQuery, RunList> runs, Instant now) {
    if (known.isEmpty()) {
      nextFullList = now.plus(INTERVAL_PER_PAGE);
      update(runs.apply(RunQuery.all(Sort.NEWEST, PAGE_SIZE, 0)), now);
    } else if (now.isBefore(nextFullList)) {
      update(runs.apply(RunQuery.all(Sort.CHANGED, MAX_CHANGED_RUNS, 0)), now);
      if (known.values().stream().anyMatch(run -> run.state() == RunState.QUEUED)) {
        // Why they wait changes without a change of their state.
        runs.apply(QUEUE).runs().forEach(this::put);
      }
    } else {
      List<RunView> all = all(runs);
      known.clear();
      all.forEach(this::put);
      int pages = Math.min(MAX_INTERVALS, 1 + known.size() / PAGE_SIZE);
      nextFullList = now.plus(INTERVAL_PER_PAGE.multipliedBy(pages));
    }
  }

  /** If the number of runs differs, some are missing here or were removed there. */
  private void update(RunList answer, Instant now) {
    answer.runs().forEach(this::put);
    if (known.size() != answer.total()) {
      nextFullList = now;
    }
  }

  private static List<RunView> all(Function<RunQuery, RunList> runs) {
    List<RunView> all = new ArrayList<>();
    int total;
    do {
      RunList answer = runs.apply(RunQuery.all(Sort.NEWEST, PAGE_SIZE, all.size()));
      all.addAll(answer.runs());
      total = answer.runs().isEmpty() ? 0 : answer.total();
    } while (all.size() < total);
    return all;
  }
}
