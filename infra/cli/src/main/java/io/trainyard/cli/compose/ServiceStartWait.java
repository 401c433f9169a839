package io.trainyard.cli.compose;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.cli.await.Poller;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.compose.ComposeContainer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Waits for the health checks of all containers. Compose waits only for those that others need. */
final class ServiceStartWait {
  private ServiceStartWait() {}

  @FunctionalInterface
  interface Containers {
    List<ComposeContainer> list() throws IOException, InterruptedException;
  }

  /** The containers once none of them is starting, or as they are after the timeout. */
  static List<ComposeContainer> of(Containers docker, Duration pause, Duration timeout)
      throws IOException, InterruptedException {
    try (Poller poller = Poller.onDaemonThread()) {
      CompletableFuture<List<ComposeContainer>> settled =
          poller.pollUntilPresent(() -> ifSettled(docker), pause);
      return FutureWait.completesWithin(settled, timeout) ? settled.join() : docker.list();
    }
  }

  private static Optional<List<ComposeContainer>> ifSettled(Containers docker) {
    try {
      return Optional.of(docker.list())
          .filter(all ->
              all.stream()
                  .noneMatch(container -> container.state() == ComposeContainer.State.STARTING));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LocalClusterException("Waiting for the services was interrupted.", e);
    }
  }

  /** Names the containers that do not work; empty if all do. */
  static Optional<String> problem(List<ComposeContainer> containers) {
    List<ComposeContainer> failed =
        containers.stream().filter(container -> !container.isReady()).toList();
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "The cluster can train, but these services do not work: %s. `docker logs %s` says why."
            .formatted(
                failed.stream().map(ComposeContainer::service).collect(Collectors.joining(", ")),
                failed.get(0).name()));
  }
}
