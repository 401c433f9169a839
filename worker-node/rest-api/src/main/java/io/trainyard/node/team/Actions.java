package io.trainyard.node.team;

import io.trainyard.contract.cluster.ClusterEvent;

/** Records what people do as events of the cluster. Does not block. */
@FunctionalInterface
public interface Actions {
  void record(ClusterEvent.Code code, String person, String subject);
}
