package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.LoadHistory.Sample;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.WorkerSpeed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the last hour of each service and computer. Thread-safe. */
final class LoadRecorder {
  static final Duration KEPT = Duration.ofHours(1);
  private static final Duration STEP = Duration.ofSeconds(9);

  private final String ownComputer;
  private final Map<String, Deque<Sample>> services = new HashMap<>();
  private final Map<String, Deque<Sample>> computers = new HashMap<>();
  private @Nullable Observation before;

  LoadRecorder(String ownComputer) {
    this.ownComputer = ownComputer;
  }

  synchronized LoadHistory ofService(String name) {
    return history(services.get(name));
  }

  synchronized LoadHistory ofComputer(String name) {
    return history(computers.get(name));
  }

  private static LoadHistory history(@Nullable Deque<Sample> samples) {
    return new LoadHistory(samples == null ? List.of() : List.copyOf(samples));
  }

  synchronized void add(Observation now) {
    if (before == null || Duration.between(before.at(), now.at()).abs().compareTo(STEP) >= 0) {
      keep(services, services(now, before == null ? now : before), now.at());
      keep(computers, computers(now), now.at());
      before = now;
    }
  }

  private static void keep(
      Map<String, Deque<Sample>> all, Map<String, Sample> latest, Instant now) {
    latest.forEach(
        (name, sample) -> all.computeIfAbsent(name, first -> new ArrayDeque<>()).add(sample));
    all.values()
        .forEach(
            samples ->
                samples.removeIf(old -> Duration.between(old.at(), now).abs().compareTo(KEPT) > 0));
    all.values().removeIf(Deque::isEmpty);
  }

  private static Map<String, Sample> services(Observation now, Observation before) {
    Map<String, Sample> samples = new HashMap<>();
    now.stores()
        .forEach(
            check ->
                samples.put(
                    check.name(),
                    new Sample(now.at(), null, null, null, null, check.latencyMillis())));
    for (ServiceReport.Usage usage : now.report().map(ServiceReport::services).orElse(List.of())) {
      // The master checks all processes of a kind together.
      Sample ofKind = samples.get(usage.service().replaceFirst("-\\d+$", ""));
      samples.put(
          usage.service(),
          new Sample(
              now.at(),
              usage.processor(),
              usage.memoryBytes(),
              usage.diskBytes(),
              null,
              ofKind == null ? null : ofKind.latencyMillis(),
              usage.bytesPerSecond()));
    }
    samples.put(now.health().node(), master(now, before, samples.get(now.health().node())));
    for (WorkerView worker : now.workers()) {
      Computer.Load load = Observation.loadOf(worker);
      if (load != null) {
        samples.put(
            worker.workerId(),
            new Sample(
                now.at(),
                load.nodeProcessor(),
                load.nodeMemoryBytes(),
                null,
                speed(now, List.of(worker)),
                Observation.computerOf(worker).roundTripMillis()));
      }
    }
    return samples;
  }

  private static Sample master(Observation now, Observation before, @Nullable Sample process) {
    long requests = now.requests() - before.requests();
    long millis = Math.max(1, Duration.between(before.at(), now.at()).toMillis());
    return new Sample(
        now.at(),
        now.load() == null ? null : now.load().nodeProcessor(),
        process == null ? null : process.memoryBytes(),
        null,
        requests * 1e3 / millis,
        requests == 0 ? null : (now.requestMillis() - before.requestMillis()) / requests);
  }

  private Map<String, Sample> computers(Observation now) {
    Map<String, List<WorkerView>> all =
        Observation.byComputer(now.workers().stream().filter(WorkerView::isUp).toList());
    all.putIfAbsent(ownComputer, List.of());
    Map<String, Sample> samples = new HashMap<>();
    all.forEach(
        (name, workers) -> {
          Computer.Load load =
              name.equals(ownComputer) ? now.load() : Observation.loadOf(workers.get(0));
          Double roundTrip =
              workers.isEmpty() ? null : Observation.computerOf(workers.get(0)).roundTripMillis();
          if (load != null) {
            samples.put(
                name,
                new Sample(
                    now.at(),
                    load.processor(),
                    load.usedMemoryBytes(),
                    load.freeDiskBytes(),
                    speed(now, workers),
                    roundTrip));
          }
        });
    return samples;
  }

  /**
   * The items per second that these workers train on, for their own runs or for those of others.
   */
  private static double speed(Observation now, List<WorkerView> workers) {
    Set<String> ids = workers.stream().map(WorkerView::workerId).collect(Collectors.toSet());
    return now.workers().stream()
        .filter(WorkerView::isUp)
        .flatMap(LoadRecorder::speeds)
        .filter(speed -> ids.contains(speed.worker()))
        .mapToDouble(WorkerSpeed::imagesPerSecond)
        .sum();
  }

  private static Stream<WorkerSpeed> speeds(WorkerView owner) {
    RunProgress run = owner.run();
    if (run == null || run.phase() != RunProgress.Phase.TRAINING || run.imagesPerSecond() == null) {
      return Stream.empty();
    }
    return run.workers() == null
        ? Stream.of(new WorkerSpeed(owner.workerId(), run.imagesPerSecond()))
        : run.workers().speeds().stream();
  }
}
