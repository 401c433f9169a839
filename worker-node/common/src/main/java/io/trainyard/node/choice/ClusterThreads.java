package io.trainyard.node.choice;

import static java.util.stream.Collectors.groupingBy;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.telemetry.Heartbeat;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The threads that a run can get, each figure at least 1. They serve only to estimate times: a
 * model must not depend on them.
 *
 * @param free the threads that a run would get if it started now
 * @param ofOneComputer of an average computer, because any worker may take a run
 */
public record ClusterThreads(int free, int ofOneComputer) {

  public static ClusterThreads of(List<Heartbeat.OfWorker> workers) {
    Collection<List<Heartbeat.OfWorker>> groups =
        workers.stream().collect(groupingBy(ClusterThreads::sharers)).values();
    int all = groups.stream().mapToInt(sharers -> limit(sharers.get(0))).sum();
    int free = groups.stream().mapToInt(ClusterThreads::freeShare).sum();
    int average = groups.isEmpty() ? 1 : all / groups.size();
    return new ClusterThreads(Math.max(1, free), average);
  }

  /**
   * Returns a key that workers have in common if they share their threads. A worker that names none
   * gets a key of its own.
   */
  public static String sharers(Heartbeat.OfWorker worker) {
    return Optional.ofNullable(worker.computer())
        .filter(computer -> computer.threads() != null)
        .map(computer -> "computer " + computer.name())
        .orElse("worker " + worker.owner().workerId());
  }

  public static int limit(Heartbeat.OfWorker worker) {
    return Optional.ofNullable(worker.computer()).map(Computer::threads).orElse(1);
  }

  private static int freeShare(List<Heartbeat.OfWorker> sharers) {
    int busy = (int) sharers.stream().filter(worker -> worker.freeSlots() == 0).count();
    return busy == sharers.size() ? 0 : Math.max(1, limit(sharers.get(0)) / (busy + 1));
  }
}
