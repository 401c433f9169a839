package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.localcluster.process.ServiceProcess;
import io.trainyard.localcluster.supervise.ServiceState.Down;
import io.trainyard.localcluster.supervise.ServiceState.Restarting;
import io.trainyard.localcluster.supervise.ServiceState.Starting;
import io.trainyard.localcluster.supervise.ServiceState.Stopping;
import io.trainyard.localcluster.supervise.ServiceState.Up;
import io.trainyard.localcluster.supervise.ServiceState.Waiting;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the services of the local cluster running. Starts the data services first and the nodes
 * once those are ready, restarts services with growing delays, and stops the nodes before the data
 * services. Starting the nodes earlier gains nothing on two cores, which the data services keep
 * busy. Changes only when {@link #tick} is called. For one thread.
 */
final class Supervisor {
  private static final int EXITS_UNTIL_FAILED = 2;

  private final List<SupervisedService> services;
  private final Map<String, String> addresses = new HashMap<>();
  private final Clock clock;
  private final StartTimeout startTimeout;
  private final boolean embedded;
  private LocalClusterPhase phase = LocalClusterPhase.STARTING;
  private CompletableFuture<?> lastWork = CompletableFuture.completedFuture(null);
  private Optional<StartFailure> failure = Optional.empty();

  Supervisor(
      List<SupervisedService> services,
      ServiceEndpoints endpoints,
      Clock clock,
      StartTimeout startTimeout) {
    this.services = new ArrayList<>(services);
    this.clock = clock;
    this.startTimeout = startTimeout;
    this.embedded = endpoints.isEmbedded();
    services.forEach(service -> rememberAddress(service, endpoints));
  }

  LocalClusterPhase phase() {
    return phase;
  }

  Optional<StartFailure> failure() {
    return failure;
  }

  boolean allEnded() {
    return services.stream().allMatch(service -> service.state() instanceof Down);
  }

  void start() {
    services.stream().filter(s -> !isNode(s)).forEach(SupervisedService::start);
  }

  /** Shuts all services down once the work is done, which takes until {@link #allEnded}. */
  void stopAfter(CompletableFuture<?> work) {
    lastWork = work;
    if (phase == LocalClusterPhase.STARTING || phase == LocalClusterPhase.READY) {
      phase = LocalClusterPhase.STOPPING;
    }
    stopNextGroup();
  }

  /** Stops one service until {@link #startService} starts it again. */
  void stopService(String name) {
    find(name).stop();
  }

  /** Starts a service that {@link #stopService} stopped. */
  void startService(String name) {
    find(name).start();
  }

  void add(SupervisedService service, ServiceEndpoints endpoints) {
    if (phase != LocalClusterPhase.STARTING && phase != LocalClusterPhase.READY) {
      throw new LocalClusterException(
          "The local cluster is shutting down and starts no more services.");
    }
    rememberAddress(service, endpoints);
    services.add(lastOfItsKind(service) + 1, service);
    // Nodes wait until the data services are ready.
    if (phase == LocalClusterPhase.READY || !isNode(service)) {
      service.start();
    }
  }

  /** Stops one service and then removes it from the cluster. */
  void retire(String name) {
    find(name).retire();
  }

  List<Path> logs() {
    return services.stream().map(service -> service.launchSpec().log()).toList();
  }

  private void rememberAddress(SupervisedService service, ServiceEndpoints endpoints) {
    addresses.put(service.service().name(), endpoints.address(service.service()));
  }

  /** Status output lists the services of a kind together. */
  private int lastOfItsKind(SupervisedService added) {
    int last = services.size() - 1;
    while (last > 0 && services.get(last).service().kind() != added.service().kind()) {
      last--;
    }
    return last;
  }

  void tick() {
    excuseWorkersWhileAMasterStarts();
    services.forEach(SupervisedService::tick);
    if (embedded) {
      // The gateway's answer can wait behind the connections of strangers.
      services.stream()
          .filter(one -> one.service().kind().isNode())
          .forEach(SupervisedService::killIfFrozen);
    }
    services.removeIf(SupervisedService::reportIfRetired);
    switch (phase) {
      case STARTING -> checkStart();
      case READY -> {}
      case STOPPING, FAILED -> {
        stopNextGroup();
        if (allEnded() && phase == LocalClusterPhase.STOPPING) {
          phase = LocalClusterPhase.STOPPED;
        }
      }
      case STOPPED -> {}
    }
  }

  List<ServiceStatus> status() {
    return services.stream().map(this::statusOf).toList();
  }

  /** Workers wait for the tables that a master creates. */
  private void excuseWorkersWhileAMasterStarts() {
    if (ofKind(ServiceKind.MASTER).anyMatch(master -> master.state() instanceof Starting)) {
      ofKind(ServiceKind.WORKER).forEach(SupervisedService::excuseIdleTime);
    }
  }

  private Stream<SupervisedService> ofKind(ServiceKind kind) {
    return services.stream().filter(service -> service.service().kind() == kind);
  }

  private void checkStart() {
    Optional<StartFailure> found =
        services.stream()
            .filter(this::isNeeded)
            .flatMap(service -> failureOf(service).stream())
            .findFirst();
    if (found.isPresent()) {
      failure = found;
      phase = LocalClusterPhase.FAILED;
      stopNextGroup();
      return;
    }
    boolean dataServes =
        services.stream().filter(s -> !isNode(s)).filter(this::isNeeded).allMatch(Supervisor::isUp);
    if (dataServes) {
      services.stream().filter(s -> s.state() instanceof Waiting).forEach(SupervisedService::start);
    }
    if (services.stream().filter(this::isNeeded).allMatch(Supervisor::isUp)) {
      phase = LocalClusterPhase.READY;
    }
  }

  private Optional<StartFailure> failureOf(SupervisedService service) {
    String name = service.service().name();
    if (!service.wasEverUp()
        && service.consecutiveExits() >= EXITS_UNTIL_FAILED
        && service.state() instanceof Restarting restarting) {
      return Optional.of(new StartFailure(name, restarting.why(), service.startLog()));
    }
    Duration limit = startTimeout.now();
    if (!service.wasEverUp()
        && service.state() instanceof Starting starting
        && !clock.instant().isBefore(starting.since().plus(limit))) {
      String why = "did not answer within " + limit.toSeconds() + " seconds";
      return Optional.of(new StartFailure(name, why, service.startLog()));
    }
    return Optional.empty();
  }

  /** Stops the nodes first, because they hand over their runs through Kafka. */
  private void stopNextGroup() {
    if (!lastWork.isDone()) {
      return;
    }
    List<SupervisedService> nodes = services.stream().filter(Supervisor::isNode).toList();
    nodes.forEach(SupervisedService::stop);
    if (nodes.stream().allMatch(s -> s.state() instanceof Down)) {
      services.forEach(SupervisedService::stop);
    }
  }

  private SupervisedService find(String name) {
    return services.stream()
        .filter(service -> service.service().name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("no service " + name + " in this local cluster"));
  }

  private ServiceStatus statusOf(SupervisedService supervised) {
    ServiceState state = supervised.state();
    Long pid = state.process().map(ServiceProcess::pid).orElse(null);
    return new ServiceStatus(
        supervised.service().name(),
        supervised.service().kind(),
        pid,
        String.valueOf(addresses.get(supervised.service().name())),
        state.reported(),
        why(supervised),
        supervised.restarts(),
        state instanceof Restarting restarting ? restarting.exitCode() : null);
  }

  private static @Nullable String why(SupervisedService service) {
    if (!(service.state() instanceof Stopping)) {
      return service.state() instanceof Restarting restarting ? restarting.why() : null;
    }
    LaunchSpec spec = service.launchSpec();
    String work =
        ClassDataSharing.isWrittenBy(spec.command())
            ? "writes a class archive, once, so that it starts faster"
            : service.service().kind() == ServiceKind.WORKER
                ? "saves a checkpoint of any run that it trains"
                : "shuts down";
    return "%s (at most %d s)".formatted(work, spec.shutdownTimeout().toSeconds());
  }

  /** A cluster also works without other computers, and the embedded mode without a worker. */
  private boolean isNeeded(SupervisedService service) {
    ServiceKind kind = service.service().kind();
    return kind != ServiceKind.GATEWAY && !(embedded && kind == ServiceKind.WORKER);
  }

  private static boolean isNode(SupervisedService service) {
    return service.service().kind().isNode();
  }

  private static boolean isUp(SupervisedService service) {
    return service.state() instanceof Up;
  }
}
