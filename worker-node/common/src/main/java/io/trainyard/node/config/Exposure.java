package io.trainyard.node.config;

/** Who can reach the node's port. */
public enum Exposure {
  /** Only programs on this machine, because the port is bound to a loopback address. */
  LOOPBACK,
  /**
   * Depends on the container in which the node runs: the node binds all of the container's
   * addresses, and the published ports determine who can reach them.
   */
  CONTAINER
}
