package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.LoadHistory.Sample;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.WorkerSpeed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a day of load for each service and computer: every 10 s of the last hour, and the mean of
 * every two minutes before it. One thread records, and any may read.
 */
final class LoadRecorder {
  private static final Duration FINE = Duration.ofHours(1);
  private static final Duration STEP = Duration.ofSeconds(9);

  /** After a longer pause, the computer has slept or the master has been frozen. */
  private static final Duration LONGEST_STEP = Duration.ofMinutes(1);

  /** A clock that has jumped may be wrong, so it deletes nothing for this long. */
  static final Duration PROBATION = Duration.ofMinutes(10);

  private final String ownComputer;
  private final HistoryFile<LoadStep> file;
  private volatile List<LoadStep> steps;
  private @Nullable Observation before;
  private Duration steady = Duration.ZERO;

  LoadRecorder(String ownComputer, Path path) {
    this.ownComputer = ownComputer;
    this.file = new HistoryFile<>(path, LoadStep.class);
    this.steps = file.read();
  }

  Optional<Instant> lastLook() {
    return steps.stream().map(LoadStep::to).max(Comparator.naturalOrder());
  }

  LoadHistory history(String name, boolean ofComputer, int hours, Instant now, EventLog events) {
    Instant from = now.minus(Duration.ofHours(hours));
    List<Sample> samples = new ArrayList<>();
    List<LoadHistory.Gap> gaps = new ArrayList<>();
    Instant watched = null;
    for (LoadStep step : hours > FINE.toHours() ? LoadStep.coarse(steps, Instant.MAX) : steps) {
      Sample sample = (ofComputer ? step.computers() : step.services()).get(name);
      if (sample != null && !sample.at().isBefore(from) && !sample.at().isAfter(now)) {
        if (watched != null && step.from().isAfter(watched)) {
          gaps.add(new LoadHistory.Gap(samples.getLast().at(), sample.at()));
        }
        samples.add(sample);
        watched = step.to();
      }
    }
    return new LoadHistory(samples, new LoadHistory.Period(from, now, gaps, events.since(from)));
  }

  void add(Observation now) {
    Observation last = before == null ? now : before;
    Duration pause = Duration.between(last.at(), now.at());
    if (before == null || pause.abs().compareTo(STEP) >= 0) {
      boolean watched = !pause.isNegative() && pause.compareTo(LONGEST_STEP) <= 0;
      steady = watched ? steady.plus(pause) : Duration.ZERO;
      keep(
          new LoadStep(
              watched ? last.at() : now.at(), now.at(), services(now, last), computers(now)));
      before = now;
    }
  }

  /** Steps from the future are dropped, too: the clock has been set back. */
  private void keep(LoadStep latest) {
    boolean trusted = steady.compareTo(PROBATION) >= 0;
    Instant oldest =
        trusted ? latest.to().minus(Duration.ofHours(LoadHistory.MAX_HOURS)) : Instant.MIN;
    if (lastLook().filter(latest.to()::isBefore).isPresent()) {
      if (!trusted) {
        return;
      }
      file.outdate();
    }
    Stream<LoadStep> kept =
        steps.stream().filter(step -> step.to().isAfter(oldest) && step.to().isBefore(latest.to()));
    steps =
        LoadStep.coarse(Stream.concat(kept, Stream.of(latest)).toList(), latest.to().minus(FINE));
    file.append(latest);
  }

  void save() {
    var _ = file.save(() -> steps);
  }

  private static Map<String, Sample> services(Observation now, Observation before) {
    Map<String, Sample> samples = new HashMap<>();
    now.stores()
        .forEach(check ->
            samples.put(
                check.name(),
                new Sample(now.at(), null, null, null, null, check.latencyMillis(), null)));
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
                Observation.computerOf(worker).roundTripMillis(),
                null));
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
        requests == 0 ? null : (now.requestMillis() - before.requestMillis()) / requests,
        null);
  }

  private Map<String, Sample> computers(Observation now) {
    Map<String, List<WorkerView>> all =
        Observation.byComputer(now.workers().stream().filter(WorkerView::isUp).toList());
    all.putIfAbsent(ownComputer, List.of());
    Map<String, Sample> samples = new HashMap<>();
    all.forEach((name, workers) -> {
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
                roundTrip,
                null));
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
