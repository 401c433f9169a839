package io.trainyard.cli.compose;

import io.trainyard.cli.await.Poller;
import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.compose.ComposeContainer;
import io.trainyard.localcluster.compose.ComposeFolder;
import io.trainyard.localcluster.compose.ComposeTool;
import io.trainyard.localcluster.join.ComposeSharing;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops and inspects the cluster in containers, whose addresses and token are in its
 * compose folder. It reports no memory, because Docker takes seconds for that. For one thread.
 */
public record ComposeCluster(Console console) implements ClusterAccess {
  /** docker-compose.yml names these workers; further workers come from scaling a service. */
  private static final int NAMED_WORKERS = 2;

  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** The compose folder; it exists whether or not the cluster runs. */
  public ComposeFolder folder() {
    return ComposeFolder.find(console.environment(), console.home().composeSecrets());
  }

  /**
   * Builds missing images and starts the cluster; returns when the workers answer and no service is
   * starting.
   *
   * @param workers total number; null for the workers that docker-compose.yml names
   * @return what to do about services that do not work, although the cluster can train
   * @throws LocalClusterException if it could not be started; Docker Compose has printed the reason
   */
  public Optional<String> up(@Nullable Integer workers) throws IOException, InterruptedException {
    if (workers != null && workers < NAMED_WORKERS) {
      throw new UsageException("The cluster in containers needs at least two workers.");
    }
    List<String> arguments = new ArrayList<>();
    if (workers != null) {
      arguments.addAll(List.of("--profile", "more"));
    }
    arguments.addAll(List.of("up", "--build", "--detach"));
    if (workers != null) {
      arguments.addAll(List.of("--scale", "worker=" + (workers - NAMED_WORKERS)));
    }
    ComposeTool tool = tool();
    try {
      tool.run(arguments.toArray(String[]::new));
      awaitWorkers();
    } catch (LocalClusterException e) {
      print(tool.containers());
      throw e;
    }
    console.print("Waiting for the other services ...");
    List<ComposeContainer> started =
        ServiceStartWait.of(tool::containers, POLL_INTERVAL, START_TIMEOUT);
    print(started);
    console.print("Authorization header for curl -H @FILE: " + folder().headerFile());
    console.print("Grafana user: admin, password file: " + folder().grafanaPasswordFile());
    console.print(
        "User of all other services: trainyard, password file: " + folder().servicePasswordFile());
    console.print("Train a model with `trainyard --cluster compose train cnn`.");
    return ServiceStartWait.problem(started);
  }

  /**
   * Stops the cluster.
   *
   * @param purge whether to delete its volumes: datasets, runs, models and monitoring data
   */
  public void down(boolean purge) throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of("--profile", "more", "down", "--remove-orphans"));
    if (purge) {
      arguments.add("--volumes");
    }
    tool().run(arguments.toArray(String[]::new));
    if (purge) {
      PatientFiles.deleteTree(folder().certificateFolder());
    }
    console.print(
        purge
            ? "The cluster in containers has stopped, and its data was deleted."
            : "The cluster in containers has stopped; its data stays in Docker volumes.");
  }

  public ComposeSharing sharing() {
    return new ComposeSharing(folder(), tool());
  }

  public List<ComposeContainer> containers() throws IOException, InterruptedException {
    return tool().containers();
  }

  public void print(List<ComposeContainer> composeContainers) {
    for (ComposeContainer container : composeContainers) {
      console.print(
          String.format(
                  "  %-28s %-10s %-18s %s",
                  container.name(), container.state(), container.address(), container.detail())
              .stripTrailing());
    }
  }

  @Override
  public TrainyardClient ensureUp(Console progress) {
    try {
      if (!folder().wasStarted() || !answers(folder().addresses().get(0))) {
        new ComposeCluster(progress).up(null).ifPresent(progress::print);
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
  public String token() {
    return folder().token();
  }

  @Override
  public Path headerFile() {
    return folder().headerFile();
  }

  private ComposeTool tool() {
    return ComposeTool.in(folder(), console.environment());
  }

  private void awaitWorkers() throws InterruptedException {
    console.print("Waiting for the workers ...");
    List<URI> workers = folder().cluster().workers().stream().map(URI::create).toList();
    try (Poller poller = Poller.onDaemonThread()) {
      BooleanSupplier ready = () -> workers.stream().allMatch(this::isWorker);
      if (!poller.becomesTrue(ready, POLL_INTERVAL, START_TIMEOUT)) {
        throw new LocalClusterException(
            "The workers do not answer. See `trainyard status --compose` and `docker-compose logs"
                + " worker-1`.");
      }
    }
  }

  private boolean isWorker(URI address) {
    try {
      WorkerView worker = client(List.of(address)).cluster().status();
      return worker.isUp();
    } catch (TrainyardException e) {
      // The worker has not started yet.
      return false;
    }
  }

  /** Sends the token, because the master of a local cluster may listen at the same address. */
  private boolean answers(URI master) {
    try {
      var _ = client(List.of(master)).cluster().workers();
      return true;
    } catch (TrainyardException e) {
      return false;
    }
  }

  @Override
  public TrainyardClient client() {
    return client(folder().addresses());
  }

  private TrainyardClient client(List<URI> addresses) {
    return new TrainyardClient(ClientConfig.of(addresses, token()));
  }
}
