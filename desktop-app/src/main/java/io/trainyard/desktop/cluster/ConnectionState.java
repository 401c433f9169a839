package io.trainyard.desktop.cluster;

import io.trainyard.contract.error.Problem;
import io.trainyard.localcluster.Topology;
import java.time.Instant;

/** The state of the connection to a cluster. */
public sealed interface ConnectionState {

  /** No master runs on this computer, which is selected. A start may be under way. */
  record NoCluster(Topology topology, boolean starting) implements ConnectionState {}

  /** A state of a selected cluster. */
  sealed interface OfCluster extends ConnectionState {
    String cluster();
  }

  record Connecting(String cluster) implements OfCluster {}

  record Connected(String cluster, Instant since) implements OfCluster {}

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

  /** The cluster has another version than this window; the problem says what to update. */
  record OtherVersion(String cluster, Problem problem) implements OfCluster {}
}
