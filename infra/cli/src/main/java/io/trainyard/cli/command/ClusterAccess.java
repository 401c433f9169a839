package io.trainyard.cli.command;

import io.trainyard.cli.terminal.Console;
import io.trainyard.client.TrainyardClient;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Access to the cluster that the commands use. Blocking; failures are TrainyardExceptions. */
public interface ClusterAccess {

  /** A client of the cluster, which is started first if necessary; prints to this console. */
  TrainyardClient ensureUp(Console progress);

  /** Returns a client of the cluster. Only an embedded mode that has data is started for it. */
  TrainyardClient client();

  /** Memory of the local cluster's processes in bytes; empty if there is no local cluster. */
  OptionalLong memoryBytes();

  /** Returns whether the running one is the embedded mode. */
  default boolean runsEmbedded() {
    return false;
  }

  /** Why the worker of the embedded mode keeps exiting, if it does. */
  default Optional<String> workerFailure() {
    return Optional.empty();
  }

  String token();

  /** Differs between the clusters that a home can use, and outlasts a new token. */
  default String identity() {
    return "own";
  }

  /** The file with the authorization header, for {@code curl -H @file}. */
  Path headerFile();

  /** Returns why a joined cluster refuses this computer, which looks like a silent master. */
  default Optional<String> refusal() {
    return Optional.empty();
  }
}
