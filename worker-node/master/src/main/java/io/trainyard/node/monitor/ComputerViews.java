package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.run.RunRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the computers of the cluster.
 *
 * @param own that of the master, which is listed even while it has no worker; empty for containers
 */
record ComputerViews(Optional<Computer> own, List<WorkerView> workers, RunRegistry registry) {
  ComputerList list() {
    Map<String, List<WorkerView>> all = Observation.byComputer(workers);
    own.ifPresent(computer -> all.putIfAbsent(computer.name(), List.of()));
    Map<String, List<ComputerWork>> help =
        registry
            .newestFirst()
            .flatMap(run -> Stream.ofNullable(run.result()))
            .flatMap(result -> Stream.ofNullable(result.computers()))
            .flatMap(computers -> computers.stream().skip(1))
            .filter(work -> work.share() > 0)
            .collect(Collectors.groupingBy(ComputerWork::computer));
    return new ComputerList(
        all.entrySet().stream()
            .map(entry -> view(entry.getValue(), help.getOrDefault(entry.getKey(), List.of())))
            .sorted(Comparator.comparing(computer -> !computer.hasMaster()))
            .toList());
  }

  private ComputerView view(List<WorkerView> here, List<ComputerWork> help) {
    List<WorkerView> up = here.stream().filter(WorkerView::isUp).toList();
    Computer computer =
        Stream.concat(up.stream(), here.stream())
            .map(Observation::computerOf)
            .findFirst()
            .or(() -> own)
            .orElseThrow();
    boolean hasMaster = own.filter(master -> master.name().equals(computer.name())).isPresent();
    Optional<String> trained =
        active(
            up.stream().flatMap(worker -> Stream.ofNullable(worker.run())).map(RunProgress::runId));
    Optional<String> run =
        trained.or(
            () -> active(up.stream().flatMap(worker -> Stream.ofNullable(worker.helpedRunId()))));
    boolean lost = up.isEmpty() && !hasMaster;
    String busy = trained.isPresent() ? "TRAINING" : "HELPING";
    return new ComputerView(
        computer.name(),
        hasMaster,
        lost ? "LOST" : run.isPresent() ? busy : "IDLE",
        run.orElse(null),
        lost || run.isPresent() ? null : idleReason(computer.name()),
        computer.cores(),
        computer.threads(),
        computer.memoryBytes(),
        lost ? null : computer.roundTripMillis(),
        hasMaster ? null : link(up),
        here.stream().map(WorkerView::workerId).toList(),
        help.size(),
        help.stream()
            .mapToDouble(work -> Math.max(0, Objects.requireNonNullElse(work.savedSeconds(), 0.0)))
            .sum(),
        (hasMaster && up.isEmpty() ? own.orElseThrow() : computer).scripts());
  }

  /** A heartbeat can be older than the end of its run. */
  private Optional<String> active(Stream<String> runs) {
    return runs.filter(registry.dispatched()::contains).findFirst();
  }

  /** The reason that the owner of a run gives is the most exact one. */
  private String idleReason(String computer) {
    List<TrainingSpec> trainings =
        registry.dispatchedRuns().flatMap(run -> run.spec().asTraining().stream()).toList();
    if (trainings.isEmpty()) {
      return "NO_RUN";
    } else if (trainings.stream().allMatch(training -> training.workers() != null)) {
      return "ENOUGH_WORKERS";
    }
    return workers.stream()
        .filter(WorkerView::isUp)
        .flatMap(worker -> Stream.ofNullable(worker.run()))
        .flatMap(run -> Stream.ofNullable(run.workers()))
        .flatMap(together -> together.computers().stream())
        .filter(work -> work.computer().equals(computer))
        .flatMap(work -> Stream.ofNullable(work.released()))
        .findFirst()
        .orElse("NO_GAIN");
  }

  private static @Nullable Double link(List<WorkerView> workers) {
    return workers.stream()
        .flatMap(worker -> Stream.ofNullable(Observation.computerOf(worker).work()))
        .flatMap(work -> Stream.ofNullable(work.linkMegabits()))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }
}
