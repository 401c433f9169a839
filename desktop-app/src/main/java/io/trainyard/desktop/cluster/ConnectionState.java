package io.trainyard.desktop.cluster;

import io.trainyard.localcluster.Topology;
import java.time.Instant;

/** The state of the connection to a cluster. */
public sealed interface ConnectionState {

  /**
   * This computer is selected, and no master runs on it.
   *
   * @param topology what its home has
   * @param starting whether a start is under way, which may first move the data
   */
  record NoCluster(Topology topology, boolean starting) implements ConnectionState {}

  /** A state of a selected cluster. */
  sealed interface OfCluster extends ConnectionState {
    String cluster();
  }

  record Connecting(String cluster) implements OfCluster {}

  record Connected(String cluster, Instant since) implements OfCluster {}

  /** The local cluster is shutting down. */
  record Stopping(String cluster) implements OfCluster {}

  /**
   * The cluster stopped answering; the window shows its last known state.
   *
   * @param since time of the last answer
   * @param why the reason in one sentence; empty while the request is still open
   */
  record Lost(String cluster, Instant since, String why) implements OfCluster {}

  /** The cluster rejects the access token. */
  record Refused(String cluster, String why) implements OfCluster {}
}
