package io.trainyard.localcluster.process;

import io.trainyard.localcluster.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How to start the process of a service.
 *
 * @param command program and arguments; every user of the machine can see them, so they contain no
 *     secrets
 * @param environment variables in addition to the supervisor's own
 * @param removedVariables variables of the supervisor that the process does not get
 * @param log the file for standard output and standard error
 * @param shutdownTimeout how long the process may take to shut down before it is killed
 */
public record LaunchSpec(
    Service service,
    List<String> command,
    Map<String, String> environment,
    Set<String> removedVariables,
    Path folder,
    Path log,
    Duration shutdownTimeout) {
  public LaunchSpec {
    command = List.copyOf(command);
    environment = Map.copyOf(environment);
    removedVariables = Set.copyOf(removedVariables);
  }

  /** Standard error goes where standard output goes, which the caller decides. */
  public ProcessBuilder builder() {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeAll(removedVariables);
    builder.environment().putAll(environment);
    return builder;
  }
}
