package io.trainyard.cli;

import io.trainyard.client.TrainyardClient;
import java.time.Clock;

/** What the commands that use a cluster share. */
public record CommandContext(TerminalOutput terminal, ClusterAccess cluster, Clock clock) {
  public TrainyardClient client() {
    return cluster.client();
  }
}
