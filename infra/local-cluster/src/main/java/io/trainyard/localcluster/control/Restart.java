package io.trainyard.localcluster.control;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a home ran before it was stopped. It keeps the ports, which programs of the user and other
 * computers know.
 *
 * @param topology its name
 */
public record Restart(
    String topology, int workers, Map<String, Integer> ports, @Nullable Integer threads) {
  static Restart like(LocalClusterStatus status) {
    Topology topology = withWorkers(kindOf(status.topology()), status.workers());
    Map<String, Integer> ports = new HashMap<>();
    for (ServiceStatus service : status.services()) {
      if (service.kind() != ServiceKind.TUNNEL
          && topology.services().contains(Service.named(service.name()))) {
        String address = service.address();
        ports.put(service.name(), Integer.valueOf(address.substring(address.lastIndexOf(':') + 1)));
      }
    }
    return new Restart(status.topology(), status.workers(), ports, status.threads());
  }

  /** Returns options that move no data, even if a restore has brought data of the other mode. */
  SupervisorOptions options(TrainyardHome home) {
    Topology kind = kindOf(topology);
    Topology before = withWorkers(kind, workers);
    RequestedPorts requested = new RequestedPorts(ports, true);
    SupervisorOptions options =
        kind.isJoined() || HomeMode.of(home).hasData(kind)
            ? new SupervisorOptions(home, before, requested, null, before.equals(kind), false)
            : SupervisorOptions.ofHome(home, requested);
    return options.withThreads(threads == null ? null : new ThreadLimit(threads));
  }

  private static Topology kindOf(String name) {
    return Topology.withOwnData().stream()
        .filter(kind -> kind.name().equals(name))
        .findFirst()
        .orElse(Topology.joined(Topology.standard().workers()));
  }

  private static Topology withWorkers(Topology kind, int workers) {
    return kind.isEmbedded() ? kind : kind.withWorkers(workers);
  }
}
