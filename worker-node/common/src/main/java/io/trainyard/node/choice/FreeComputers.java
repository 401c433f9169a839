package io.trainyard.node.choice;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.config.JoinedWorkers;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The computers that neither train nor help now. They serve only to estimate times.
 *
 * @param threads of each; first of the one that would take a run, then the most first
 * @param linkMegabits per second, the mean of the links that have been measured, or an assumption
 */
public record FreeComputers(List<Integer> threads, double linkMegabits) {
  public static final FreeComputers NONE = of(List.of());

  public static FreeComputers of(List<Heartbeat.OfWorker> workers) {
    List<Integer> threads =
        workers.stream().collect(groupingBy(ClusterThreads::sharers)).values().stream()
            .filter(sharers -> sharers.stream().allMatch(FreeComputers::isIdle))
            .map(sharers -> sharers.get(0))
            .sorted(
                comparing((Heartbeat.OfWorker w) -> JoinedWorkers.include(w))
                    .thenComparingInt(w -> -ClusterThreads.limit(w)))
            .map(ClusterThreads::limit)
            .toList();
    OptionalDouble link =
        workers.stream()
            .filter(JoinedWorkers::include)
            .map(worker -> Optional.ofNullable(worker.computer()).map(Computer::work))
            .flatMap(work -> work.map(Computer.Work::linkMegabits).stream())
            .mapToDouble(Double::doubleValue)
            .average();
    return new FreeComputers(threads, link.orElse(SharingGain.ASSUMED_MEGABITS));
  }

  private static boolean isIdle(Heartbeat.OfWorker worker) {
    return worker.runs().isEmpty() && worker.freeSlots() > 0 && worker.helpedRunId() == null;
  }
}
