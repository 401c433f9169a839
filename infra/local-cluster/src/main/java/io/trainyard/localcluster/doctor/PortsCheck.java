package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.port.PortAllocator;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.port.RequestedPorts;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Checks whether the documented ports are free. The local cluster replaces a port that is in use,
 * unless TRAINYARD_PORTS requires that port.
 *
 * @param holder finds the name of the program that listens on a port
 * @param request the value of TRAINYARD_PORTS
 */
record PortsCheck(
    PortAvailability portAvailability,
    IntFunction<Optional<String>> holder,
    RequestedPorts request) {
  static final String NAME = "Ports";

  DoctorFinding examine(Optional<LocalClusterStatus> cluster, boolean embedded) {
    if (cluster.isPresent()) {
      return DoctorFinding.ok(
          NAME,
          "The running "
              + (cluster.get().isEmbedded() ? "embedded mode" : "local cluster")
              + " uses its own ports");
    }
    List<PlannedPort> wishes =
        (embedded ? Topology.embedded() : Topology.standard())
            .services().stream()
                .map(this::plannedPort)
                .filter(plannedPort -> plannedPort.required() || request.preferDefaults())
                .toList();
    List<PlannedPort> taken = wishes.stream().filter(plannedPort -> !isFree(plannedPort)).toList();
    return taken.stream()
        .filter(PlannedPort::required)
        .findFirst()
        .map(this::refused)
        .orElseGet(() -> taken.isEmpty() ? free(wishes) : moved(taken, embedded));
  }

  /**
   * The port on which a service would listen.
   *
   * @param required whether the service cannot start on another port
   */
  private record PlannedPort(Service service, int port, boolean required) {}

  private PlannedPort plannedPort(Service service) {
    Optional<Integer> requested = request.explicitFor(service);
    return new PlannedPort(
        service,
        requested.orElseGet(() -> PortAllocator.defaultPort(service)),
        requested.isPresent());
  }

  private boolean isFree(PlannedPort plannedPort) {
    return portAvailability.isFree(plannedPort.service().host(), plannedPort.port());
  }

  private static DoctorFinding free(List<PlannedPort> wishes) {
    String ports =
        wishes.stream()
            .map(plannedPort -> Integer.toString(plannedPort.port()))
            .collect(Collectors.joining(", "));
    return DoctorFinding.ok(
        NAME, ports.isEmpty() ? "The services take any free ports" : ports + " are free");
  }

  private DoctorFinding moved(List<PlannedPort> taken, boolean embedded) {
    PlannedPort first = taken.get(0);
    return DoctorFinding.warning(
        NAME,
        taken.stream().map(this::portAndHolder).collect(Collectors.joining(", "))
            + (taken.size() == 1 ? " is" : " are")
            + " in use; "
            + (embedded ? "the master takes another port" : "the local cluster takes other ports"),
        (embedded ? "trainyard --cluster embedded" : "trainyard")
            + " up --port "
            + first.service().name()
            + "="
            + (first.port() + 10));
  }

  private DoctorFinding refused(PlannedPort plannedPort) {
    String port = portAndHolder(plannedPort);
    String service = plannedPort.service().name();
    return DoctorFinding.fails(
        NAME,
        port + " is in use, but TRAINYARD_PORTS requires it for " + service,
        Shell.HERE.unset("TRAINYARD_PORTS"));
  }

  /** Returns a text such as {@code 5000 (python3, pid 4711)}. */
  private String portAndHolder(PlannedPort plannedPort) {
    return plannedPort.port()
        + holder.apply(plannedPort.port()).map(who -> " (" + who + ")").orElse("");
  }
}
