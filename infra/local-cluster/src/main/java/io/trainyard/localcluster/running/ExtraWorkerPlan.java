package io.trainyard.localcluster.running;

import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.launch.NodeJvmTuning;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.process.ComputerMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when extra workers start and stop. A worker trains one trial at a time, and a small
 * network keeps only about two threads busy. For one thread; no I/O.
 */
final class ExtraWorkerPlan {
  /** This is long enough for a script to start its next search. */
  private static final Duration STOP_AFTER = Duration.ofMinutes(1);

  private static final int THREADS_PER_WORKER = 2;

  /** The memory that a worker needs in addition to its heap. */
  private static final long OUTSIDE_HEAP_BYTES = 400L << 20;

  /** The memory that is left to the cluster's other processes, which also grow during a search. */
  private static final long RESERVE_BYTES = 2L << 30;

  private final ThreadLimit limit;
  private final String nodeIdPrefix;
  private final InstantSource clock;
  private final Map<String, Instant> lastNeeded = new HashMap<>();

  /**
   * @param nodeIdPrefix the beginning of the workers' ids in the cluster, which their names lack
   */
  ExtraWorkerPlan(ThreadLimit limit, String nodeIdPrefix, InstantSource clock) {
    this.limit = limit;
    this.nodeIdPrefix = nodeIdPrefix;
    this.clock = clock;
  }

  /** The most workers that the threads keep busy. */
  int mostWorkers() {
    return Math.min(Topology.MAX_WORKERS, limit.threads() / THREADS_PER_WORKER);
  }

  /**
   * How many further workers start now.
   *
   * @param workers of this computer, with the extra ones
   */
  int toStart(List<SearchView> searches, int workers, int extra, ComputerMemory memory) {
    long trials = searches.stream().mapToLong(ExtraWorkerPlan::trialsLeft).sum();
    // Half of the memory stays with the user, even if the system does not say what is available.
    long spare = Math.min(memory.available(), memory.total() / 2) - RESERVE_BYTES;
    long fitting = spare / (NodeJvmTuning.workerHeapBytes(limit) + OUTSIDE_HEAP_BYTES);
    long wanted = Math.min(trials, mostWorkers()) - workers;
    // Running extra workers count fully, because they may not have taken their memory yet.
    return (int) Math.max(0, Math.min(wanted, fitting - extra));
  }

  private static int trialsLeft(SearchView search) {
    Integer minutes = search.minutes();
    boolean hasTime = minutes == null || search.activeSeconds() < minutes * 60L;
    // A script may need all cores and memory, so no second one starts beside it unasked.
    return isRunning(search) && search.script() == null && hasTime && search.finalRunIds().isEmpty()
        ? search.runs() - search.endedTrials()
        : 0;
  }

  /** The names of the extra workers that have had no work for a minute without a search. */
  List<String> toStop(List<SearchView> searches, List<WorkerView> views, List<String> extra) {
    Instant now = clock.instant();
    boolean searching = searches.stream().anyMatch(ExtraWorkerPlan::isRunning);
    lastNeeded.keySet().retainAll(extra);
    for (String name : extra) {
      if (searching || !lastNeeded.containsKey(name) || isBusy(nodeIdPrefix + name, views)) {
        lastNeeded.put(name, now);
      }
    }
    return extra.stream()
        .filter(name -> !now.isBefore(lastNeeded.getOrDefault(name, now).plus(STOP_AFTER)))
        .toList();
  }

  private static boolean isRunning(SearchView search) {
    return search.state() == SearchState.RUNNING;
  }

  private static boolean isBusy(String workerId, List<WorkerView> views) {
    return views.stream()
        .filter(view -> view.workerId().equals(workerId))
        .anyMatch(view -> view.freeSlots() < view.slots() || view.helpedRunId() != null);
  }
}
