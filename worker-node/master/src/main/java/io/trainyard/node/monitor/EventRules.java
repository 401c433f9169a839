package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.ClusterEvent.Code;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns observations into events. The limits are those of alerts.yml. Not thread-safe. */
final class EventRules {
  static final long MIN_FREE_DISK = 5_000_000_000L;
  static final Duration DISK_LOW_FOR = Duration.ofMinutes(1);
  static final double FULLEST_HEAP = 0.95;
  static final Duration HEAP_FULL_FOR = Duration.ofMinutes(5);

  /** Within this time, clients reconnect to a service that is back. */
  private static final Duration RECONNECTING = Duration.ofSeconds(20);

  /**
   * As long as the master lists a lost worker, a computer may take to come back after a restart.
   */
  private static final Duration RETURNING = Duration.ofHours(1);

  private final EventLog log;
  private final String ownComputer;
  private final Map<Limit, Instant> exceededSince = new HashMap<>();
  private final Set<String> seen = new HashSet<>();
  private @Nullable Instant started;
  private Instant kafkaDown = Instant.EPOCH;

  private record Limit(Code code, String subject) {}

  EventRules(EventLog log, String ownComputer) {
    this.log = log;
    this.ownComputer = ownComputer;
  }

  void apply(Observation now) {
    started = started == null ? now.at() : started;
    log.forgetOld(now.at());
    List<ServiceReport.Outage> outages = now.report().map(ServiceReport::outages).orElse(List.of());
    outages.forEach(
        outage -> log.put(Code.SERVICE_ENDED, outage.service(), outage.ended(), outage.back()));
    now.stores().forEach(check -> watchStore(check, outages, now.at()));
    // Heartbeats travel through Kafka.
    if (now.at().isAfter(kafkaDown.plus(RECONNECTING))) {
      watchComputers(now, now.at().isAfter(started.plus(RETURNING)));
    }
    watchLimits(now);
    if (now.at().isAfter(started.plus(RECONNECTING))) {
      log.endUnconfirmed();
    }
  }

  private void watchStore(
      Health.Dependency check, List<ServiceReport.Outage> outages, Instant now) {
    if (check.status() != Health.State.DOWN) {
      log.end(Code.SERVICE_SILENT, check.name(), now);
      return;
    }
    kafkaDown = check.name().equals("kafka") ? now : kafkaDown;
    boolean explained =
        outages.stream()
            .filter(outage -> outage.service().startsWith(check.name()))
            .anyMatch(
                outage -> outage.back() == null || now.isBefore(outage.back().plus(RECONNECTING)));
    if (!explained) {
      log.begin(Code.SERVICE_SILENT, check.name(), now);
    }
  }

  /**
   * A computer has also left if it has been lost for so long that the master no longer lists it.
   */
  private void watchComputers(Observation now, boolean allAreBack) {
    Map<String, List<WorkerView>> listed = Observation.byComputer(now.workers());
    listed.remove(ownComputer);
    listed.forEach((name, workers) -> watchComputer(name, workers, now.at()));
    for (String name : log.computers()) {
      if (!listed.containsKey(name) && (allAreBack || seen.contains(name))) {
        log.leave(name, seen.contains(name) ? now.at() : null);
      }
    }
  }

  private void watchComputer(String name, List<WorkerView> workers, Instant now) {
    seen.add(name);
    log.connect(name, now);
    if (workers.stream().anyMatch(WorkerView::isUp)) {
      log.end(Code.COMPUTER_LOST, name, now);
    } else {
      log.begin(
          Code.COMPUTER_LOST,
          name,
          workers.stream()
              .flatMap(worker -> Stream.ofNullable(worker.lastSeen()))
              .max(Comparator.naturalOrder())
              .orElse(now));
    }
  }

  private void watchLimits(Observation now) {
    Set<Limit> exceeded = new HashSet<>(exceeded(ownComputer, now.health().node(), now.load()));
    for (WorkerView worker : now.workers()) {
      String computer = worker.computer() == null ? worker.workerId() : worker.computer().name();
      exceeded.addAll(exceeded(computer, worker.workerId(), Observation.loadOf(worker)));
    }
    exceededSince.keySet().stream()
        .filter(limit -> !exceeded.contains(limit))
        .forEach(limit -> log.end(limit.code(), limit.subject(), now.at()));
    exceededSince.keySet().retainAll(exceeded);
    for (Limit limit : exceeded) {
      Instant since = exceededSince.computeIfAbsent(limit, first -> now.at());
      Duration needed = limit.code() == Code.DISK_LOW ? DISK_LOW_FOR : HEAP_FULL_FOR;
      if (!now.at().isBefore(since.plus(needed))
          || log.alert(limit.code(), limit.subject()).isPresent()) {
        log.begin(limit.code(), limit.subject(), since);
      }
    }
  }

  private static List<Limit> exceeded(String computer, String node, Computer.@Nullable Load load) {
    List<Limit> limits = new ArrayList<>();
    if (load != null && load.freeDiskBytes() < MIN_FREE_DISK) {
      limits.add(new Limit(Code.DISK_LOW, computer));
    }
    if (load != null && load.nodeHeap() > FULLEST_HEAP) {
      limits.add(new Limit(Code.MEMORY_HIGH, node));
    }
    return limits;
  }
}
