package io.trainyard.node.config;

/** Whose Redis the node uses. */
public enum RedisOwner {
  ANY,
  /**
   * Only a Redis of the node's own user or of root on this computer is accepted. Another user could
   * have taken the port to receive the password.
   */
  SELF
}
