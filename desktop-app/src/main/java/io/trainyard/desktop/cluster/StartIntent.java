package io.trainyard.desktop.cluster;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.RequestedPorts;

/** What the user wants to run on this computer. All but HOME may move the data. */
public enum StartIntent {
  /** The mode that this computer used last. */
  HOME,
  EMBEDDED,
  CLUSTER,
  FULL;

  SupervisorOptions options(TrainyardHome home, RequestedPorts ports) {
    return switch (this) {
      case HOME -> SupervisorOptions.ofHome(home, ports);
      case EMBEDDED -> SupervisorOptions.of(home, Topology.embedded(), ports);
      case CLUSTER -> SupervisorOptions.of(home, Topology.standard(), ports);
      case FULL -> SupervisorOptions.of(home, Topology.full(), ports);
    };
  }
}
