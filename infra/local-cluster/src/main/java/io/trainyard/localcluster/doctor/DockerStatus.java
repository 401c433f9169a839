package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.compose.ComposeTool;
import io.trainyard.localcluster.doctor.TrialProcess.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Whether Docker can run the cluster in containers; that needs its engine, not only its commands.
 */
enum DockerStatus {
  READY("Docker is ready"),
  MISSING("Docker Compose is not installed"),
  STOPPED("the Docker engine does not answer"),
  FORBIDDEN("you have no permission to use the Docker engine");

  private final String found;

  DockerStatus(String found) {
    this.found = found;
  }

  /** Asks the Docker engine. Blocks for at most a minute. */
  static DockerStatus ofThisComputer() throws IOException {
    return ComposeTool.isInstalled()
        ? judge(TrialProcess.of(List.of("docker", "info")).run())
        : MISSING;
  }

  static DockerStatus judge(Outcome info) {
    if (info.succeeded()) {
      return READY;
    }
    if (info.exitCode() == Outcome.NOT_STARTED) {
      return MISSING;
    }
    return info.output().toLowerCase(Locale.ROOT).contains("permission denied")
        ? FORBIDDEN
        : STOPPED;
  }

  /** Returns a clause that fits into the middle of a sentence. */
  String found() {
    return found;
  }

  /**
   * The command that makes containers work, or that makes the user independent of them.
   *
   * @param system the value of os.name
   */
  String remedy(String system) {
    return switch (this) {
      case READY -> "trainyard up --compose";
      case MISSING -> Shell.of(system).unset("TRAINYARD_CLUSTER");
      case FORBIDDEN ->
          system.startsWith("Linux")
              ? "sudo usermod -aG docker $USER && newgrp docker"
              : start(system);
      case STOPPED -> start(system);
    };
  }

  private static String start(String system) {
    if (system.startsWith("Windows")) {
      return "docker desktop start";
    }
    return system.startsWith("Mac") ? "open -a Docker" : "sudo systemctl start docker";
  }
}
