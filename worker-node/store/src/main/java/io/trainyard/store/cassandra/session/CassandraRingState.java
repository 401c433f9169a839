package io.trainyard.store.cassandra.session;

import java.util.List;

/**
 * The state of the Cassandra nodes.
 *
 * @param expected number of nodes that should exist
 * @param silentNodes addresses of known nodes that did not answer
 * @param quorum whether the last request for a row reached a quorum
 */
public record CassandraRingState(
    int expected, int answering, List<String> silentNodes, boolean quorum) {
  public CassandraRingState {
    silentNodes = List.copyOf(silentNodes);
  }

  public boolean isComplete() {
    return answering >= expected && quorum;
  }
}
