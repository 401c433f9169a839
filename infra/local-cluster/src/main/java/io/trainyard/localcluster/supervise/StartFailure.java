package io.trainyard.localcluster.supervise;

import java.nio.file.Path;

/** Why the local cluster did not start: the service that failed, the reason, and its log file. */
public record StartFailure(String service, String why, Path log) {
  public String message() {
    return "The local cluster could not start: " + service + " " + why + "; see " + log + ".";
  }
}
