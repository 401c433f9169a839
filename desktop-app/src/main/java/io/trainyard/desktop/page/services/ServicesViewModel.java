package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.WorkerActivity;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.ServiceNames;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines the state of the cluster and of its supervisor into the services of the diagram.
 *
 * @param cacheHits cache hit rate of Redis, 0 to 1; empty if unknown
 */
record ServicesViewModel(
    Translations texts,
    ClusterSnapshot snapshot,
    @Nullable LocalClusterStatus localStatus,
    OptionalDouble cacheHits) {

  List<ServiceSummary> masters() {
    ClusterView view = snapshot.cluster();
    List<ServiceStatus> known = localServices(ServiceKind.MASTER);
    if (view != null && known.isEmpty()) {
      // It has answered; the services that it needs have boxes of their own.
      return List.of(
          new ServiceSummary(
              view.health().node(),
              "",
              StatusTone.SUCCESS,
              texts.of("health.", Health.State.UP),
              List.of(view.version())));
    }
    return known.stream().map(service -> localService(service, Optional.empty())).toList();
  }

  /** The embedded storage, or Kafka, Cassandra and Redis with one entry per process if known. */
  List<ServiceSummary> stores() {
    if (snapshot.isEmbedded()) {
      return dependency("storage").map(this::storage).stream().toList();
    }
    List<ServiceSummary> nodes = new ArrayList<>();
    for (ServiceKind kind : List.of(ServiceKind.KAFKA, ServiceKind.CASSANDRA, ServiceKind.REDIS)) {
      Optional<Health.Dependency> health = dependency(kind.label());
      List<ServiceStatus> known = localServices(kind);
      if (!known.isEmpty()) {
        known.forEach(service -> nodes.add(localService(service, health)));
      } else {
        health.ifPresent(dependency -> nodes.addAll(remoteServices(kind, dependency)));
      }
    }
    return nodes;
  }

  private ServiceSummary storage(Health.Dependency check) {
    return new ServiceSummary(
        ServiceNames.title(texts, check.name()),
        "",
        StatusTone.of(check.status()),
        texts.of("health.", check.status()),
        List.of(texts.get("services.storage")));
  }

  /** The workers known to the master, then those still starting. */
  List<ServiceSummary> workers() {
    ClusterView view = snapshot.cluster();
    if (view == null) {
      return localServices(ServiceKind.WORKER).stream()
          .map(service -> localService(service, Optional.empty()))
          .toList();
    }
    List<ServiceSummary> nodes =
        new ArrayList<>(
            view.workers().stream()
                .map(worker -> stoppedWorker(worker).orElseGet(() -> worker(worker)))
                .toList());
    localServices(ServiceKind.WORKER).stream()
        .filter(
            service -> view.workers().stream().noneMatch(w -> w.workerId().equals(service.name())))
        .forEach(service -> nodes.add(localService(service, Optional.empty())));
    return nodes.isEmpty() && snapshot.hasWorkerOnDemand() ? List.of(workerOnDemand()) : nodes;
  }

  private ServiceSummary workerOnDemand() {
    return new ServiceSummary(
        texts.get("health.worker"),
        "",
        StatusTone.NEUTRAL,
        texts.get("health.onDemand"),
        List.of(texts.get("health.workerOnDemand")));
  }

  List<List<ServiceSummary>> rows() {
    return List.of(masters(), stores(), workers());
  }

  /** The same services without a state, for a cluster that no longer answers. */
  List<List<ServiceSummary>> unknownRows() {
    return rows().stream().map(row -> row.stream().map(this::unknown).toList()).toList();
  }

  private ServiceSummary unknown(ServiceSummary service) {
    return new ServiceSummary(
        service.name(),
        service.address(),
        StatusTone.NEUTRAL,
        texts.get("health.unknown"),
        List.of());
  }

  /** The supervisor may know of a problem before the master does. */
  boolean isAllWell() {
    return rows().stream()
        .flatMap(List::stream)
        .allMatch(
            service -> service.tone() == StatusTone.SUCCESS || service.equals(workerOnDemand()));
  }

  private List<ServiceStatus> localServices(ServiceKind kind) {
    return localStatus == null
        ? List.of()
        : localStatus.services().stream().filter(service -> service.kind() == kind).toList();
  }

  private Optional<Health.Dependency> dependency(String name) {
    ClusterView view = snapshot.cluster();
    return view == null
        ? Optional.empty()
        : view.health().dependencies().stream().filter(d -> d.name().equals(name)).findFirst();
  }

  private ServiceSummary localService(ServiceStatus service, Optional<Health.Dependency> health) {
    List<String> facts = new ArrayList<>();
    health
        .map(Health.Dependency::latencyMillis)
        .ifPresent(millis -> facts.add(texts.formats().millis(millis)));
    memory(service.name()).ifPresent(bytes -> facts.add(texts.formats().bytes(bytes)));
    hitRate(service.kind()).ifPresent(facts::add);
    if (service.restarts() > 0) {
      facts.add(texts.get("services.restarts", service.restarts()));
    }
    if (service.exitCode() != null) {
      facts.add(texts.get("services.exitCode", service.exitCode()));
    } else if (service.why() != null && service.state() == ServiceStatus.State.RESTARTING) {
      facts.add(service.why());
    }
    String address = service.address().replaceFirst("^redis://", "");
    Optional<Health.State> fault =
        health.flatMap(
            check -> Optional.ofNullable(localStatus).flatMap(all -> all.faultOf(service, check)));
    return new ServiceSummary(
        service.name(),
        address,
        fault.map(StatusTone::of).orElseGet(() -> StatusTone.of(service.state())),
        fault
            .map(state -> texts.of("health.", state))
            .orElseGet(() -> texts.of("service.", service.state())),
        facts);
  }

  private Optional<String> hitRate(ServiceKind kind) {
    return kind == ServiceKind.REDIS && cacheHits.isPresent()
        ? Optional.of(texts.get("services.hits", texts.formats().percent(cacheHits.getAsDouble())))
        : Optional.empty();
  }

  private Optional<Long> memory(String name) {
    Map<String, Long> all = localStatus == null ? Map.of() : localStatus.memory();
    return Optional.ofNullable(all.get(name));
  }

  /** Services of a remote cluster: one entry per Kafka broker, one for each other service. */
  private List<ServiceSummary> remoteServices(ServiceKind kind, Health.Dependency dependency) {
    StatusTone tone = StatusTone.of(dependency.status());
    String word = texts.of("health.", dependency.status());
    Double millis = dependency.latencyMillis();
    List<String> facts = new ArrayList<>();
    if (millis != null) {
      facts.add(texts.formats().millis(millis));
    }
    hitRate(kind).ifPresent(facts::add);
    KafkaStatus kafka = snapshot.kafka();
    if (kind == ServiceKind.KAFKA && kafka != null && !kafka.brokers().isEmpty()) {
      return kafka.brokers().stream()
          .map(broker ->
              new ServiceSummary("kafka-" + broker.id(), broker.address(), tone, word, facts))
          .toList();
    }
    return List.of(new ServiceSummary(dependency.name(), "", tone, word, facts));
  }

  /** The supervisor knows earlier than the master that a worker has no process any more. */
  private Optional<ServiceSummary> stoppedWorker(WorkerView worker) {
    return localServices(ServiceKind.WORKER).stream()
        .filter(service -> service.name().equals(worker.workerId()))
        .filter(service -> !service.isUp() && service.state() != State.SILENT)
        .findFirst()
        .map(service -> localService(service, Optional.empty()));
  }

  private ServiceSummary worker(WorkerView worker) {
    WorkerActivity activity = WorkerActivity.of(worker, snapshot);
    List<String> facts = new ArrayList<>();
    StatusTone tone =
        switch (activity.state()) {
          case BUSY, HELPING, IDLE -> StatusTone.SUCCESS;
          case LOST -> StatusTone.DANGER;
          case UNKNOWN -> StatusTone.NEUTRAL;
        };
    if (tone != StatusTone.SUCCESS) {
      // Its last figures are old, and another worker may have its run.
      return new ServiceSummary(
          worker.workerId(),
          worker.address(),
          tone,
          texts.get(activity.key()),
          List.of(lastSeen(worker)));
    }
    facts.add(
        activity
            .run()
            .orElseGet(() -> texts.get("services.slots", worker.freeSlots(), worker.slots())));
    activity.speed().ifPresent(items -> facts.add(texts.get("home.perSecond", Math.round(items))));
    memory(worker.workerId()).ifPresent(bytes -> facts.add(texts.formats().bytes(bytes)));
    threads(worker).ifPresent(facts::add);
    facts.addAll(computer(worker));
    return new ServiceSummary(
        worker.workerId(), worker.address(), tone, texts.get(activity.key()), facts);
  }

  /** Returns the threads of the worker's run, or else the limit of its computer. */
  private Optional<String> threads(WorkerView worker) {
    return Optional.ofNullable(worker.run())
        .map(RunProgress::threads)
        .map(count -> texts.get("services.threads", count))
        .or(() ->
            Optional.ofNullable(worker.computer())
                .map(Computer::threads)
                .map(count -> texts.get("services.threadLimit", count)));
  }

  /** Where the worker runs, if the cluster has several computers. */
  private List<String> computer(WorkerView worker) {
    Computer computer = worker.computer();
    if (computer == null || computerCount() < 2) {
      return List.of();
    }
    List<String> facts = new ArrayList<>();
    facts.add(
        texts.get(
            "services.computer",
            computer.name(),
            computer.cores(),
            texts.formats().bytes(computer.memoryBytes())));
    Double roundTrip = computer.roundTripMillis();
    if (roundTrip != null) {
      facts.add(texts.get("services.roundTrip", texts.formats().millis(roundTrip)));
    }
    return facts;
  }

  private long computerCount() {
    ClusterView cluster = snapshot.cluster();
    return cluster == null
        ? 0
        : cluster.workers().stream()
            .flatMap(worker -> Stream.ofNullable(worker.computer()))
            .map(Computer::name)
            .distinct()
            .count();
  }

  private String lastSeen(WorkerView worker) {
    Instant seen = worker.lastSeen();
    return seen == null
        ? ""
        : texts.get("home.silent", texts.formats().duration(Duration.between(seen, snapshot.at())));
  }
}
