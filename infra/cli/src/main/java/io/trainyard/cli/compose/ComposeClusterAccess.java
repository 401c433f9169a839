package io.trainyard.cli.compose;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.terminal.Console;
import io.trainyard.client.TrainyardClient;
import io.trainyard.localcluster.LocalClusterException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Access to the cluster in containers, whose addresses and token are in its compose folder. */
public record ComposeClusterAccess(Console console) implements ClusterAccess {

  @Override
  public TrainyardClient ensureUp(Console progress) {
    try {
      ComposeCluster cluster = new ComposeCluster(progress);
      if (!cluster.isUp()) {
        cluster.up(null).ifPresent(progress::print);
      }
      return client();
    } catch (IOException e) {
      throw new LocalClusterException(
          "Docker Compose could not be run: " + e.getMessage() + ".", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LocalClusterException("Waiting for the cluster was interrupted.", e);
    }
  }

  @Override
  public TrainyardClient client() {
    ComposeCluster cluster = new ComposeCluster(console);
    return cluster.client(cluster.folder().addresses());
  }

  /** Empty, because Docker takes seconds to report the memory. */
  @Override
  public OptionalLong memoryBytes() {
    return OptionalLong.empty();
  }

  @Override
  public String token() {
    return new ComposeCluster(console).folder().token();
  }

  @Override
  public Path headerFile() {
    return new ComposeCluster(console).folder().headerFile();
  }
}
