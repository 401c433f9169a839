package io.trainyard.node.config;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.telemetry.Heartbeat;

/** Recognises the workers of computers that have joined, whose link to the data may be slow. */
public final class JoinedWorkers {
  private JoinedWorkers() {}

  /** Only {@code trainyard join} begins the id with the name of the computer. */
  public static boolean include(String workerId, String computer) {
    return workerId.startsWith(computer + "-worker-");
  }

  public static boolean include(NodeConfig node) {
    return node.computer().filter(computer -> include(node.nodeId(), computer)).isPresent();
  }

  public static boolean include(Heartbeat.OfWorker worker) {
    Computer computer = worker.computer();
    return computer != null && include(worker.owner().workerId(), computer.name());
  }
}
