package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.process.StartLog;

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
