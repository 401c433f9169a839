package io.trainyard.localcluster.control;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Follows the status of the local cluster, change by change. Not thread-safe. */
public final class StatusWatch {
  private final SupervisorClient supervisorClient;
  private long seen = SupervisorServer.NO_REVISION;

  StatusWatch(SupervisorClient supervisorClient) {
    this.supervisorClient = supervisorClient;
  }

  /**
   * Returns the current status: at once for the first call, later as soon as it has changed, and at
   * the latest after the given time.
   *
   * @param longest in whole seconds
   * @return empty if no supervisor runs any more
   */
  public Optional<LocalClusterStatus> next(Duration longest) throws IOException {
    Optional<SupervisorClient.Answer> answer = supervisorClient.statusAfter(seen, longest);
    answer.ifPresent(newest -> seen = newest.revision());
    return answer.map(SupervisorClient.Answer::status);
  }
}
