package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.process.StartLog;

/** Why the local cluster did not start: the service that failed, the reason, and its log. */
public record StartFailure(String service, String why, StartLog log) {
  public String message() {
    return "The local cluster could not start: "
        + service
        + " "
        + why
        + "; see "
        + log.path()
        + ".";
  }
}
