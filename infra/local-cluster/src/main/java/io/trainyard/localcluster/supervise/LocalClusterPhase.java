package io.trainyard.localcluster.supervise;

public enum LocalClusterPhase {
  STARTING,
  /** All services have been ready once. From now on the supervisor restarts each one that exits. */
  READY,
  /** A service could not start, so the supervisor has stopped all of them. */
  FAILED,
  STOPPING,
  STOPPED;

  public boolean isAlive() {
    return this == STARTING || this == READY;
  }
}
