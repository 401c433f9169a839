package io.trainyard.cli.command;

import io.trainyard.cli.terminal.Console;
import io.trainyard.client.TrainyardClient;
import io.trainyard.localcluster.install.SystemRequirements;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Access to the cluster that the commands use. Blocking; failures are TrainyardExceptions. */
public interface ClusterAccess {

  /** A client of the cluster, which is started first if necessary; prints to this console. */
  TrainyardClient ensureUp(Console progress);

  /** Returns a client of the cluster. Only an embedded mode that has data is started for it. */
  TrainyardClient client();

  /** Memory of the local cluster's processes in bytes; empty if there is no local cluster. */
  default OptionalLong memoryBytes() {
    return OptionalLong.empty();
  }

  /** Returns whether the running one is the embedded mode. */
  default boolean runsEmbedded() {
    return false;
  }

  /** Tells a user who asks the running embedded mode for several workers what it does instead. */
  default Optional<String> oneWorkerNotice(@Nullable Integer workers) {
    return workers != null && workers > 1 && runsEmbedded()
        ? Optional.of(
            "In the embedded mode, one worker trains on all cores"
                + SystemRequirements.ifClustersRun("; `trainyard up` starts a cluster with several")
                + ".")
        : Optional.empty();
  }

  /** Why the worker of the embedded mode keeps exiting, if it does. */
  default Optional<String> workerFailure() {
    return Optional.empty();
  }

  String token();

  /** Identifies the cluster among those that a home can use. A new token does not change it. */
  default String identity() {
    return "own";
  }

  /** The file with the authorization header, for {@code curl -H @file}. */
  Path headerFile();

  /** Returns why a joined cluster refuses this computer. Requests only see a connection failure. */
  default Optional<String> refusal() {
    return Optional.empty();
  }
}
