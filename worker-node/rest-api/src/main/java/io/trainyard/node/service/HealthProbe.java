package io.trainyard.node.service;

import io.trainyard.contract.cluster.Health;

/** The health of the node and its dependencies. Blocks up to 5 s; never throws for outages. */
public interface HealthProbe {
  Health check();
}
