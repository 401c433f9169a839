package io.trainyard.faults;

import static org.awaitility.Awaitility.await;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.Health;
import io.trainyard.localcluster.port.PortAvailability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An additional node of a cluster, started like one of its nodes but with another name and other
 * settings. No supervisor restarts it or reports its exit to the master.
 */
final class UnsupervisedNode implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

  private final ObservedCluster cluster;
  private final String name;
  private final URI address;
  private final Process process;

  private UnsupervisedNode(ObservedCluster cluster, String name, URI address, Process process) {
    this.cluster = cluster;
    this.name = name;
    this.address = address;
    this.process = process;
  }

  /**
   * Starts a worker, and waits until the master reports its free slot.
   *
   * @param settings additional environment variables
   */
  static UnsupervisedNode worker(
      ObservedCluster cluster, String name, Map<String, String> settings) {
    UnsupervisedNode worker = start(cluster, "worker-1", name, settings);
    await(name + " has a free slot").atMost(FaultTestCluster.TIMEOUT).until(worker::isFree);
    return worker;
  }

  /** Starts another master, and waits until it answers. */
  static UnsupervisedNode master(
      ObservedCluster cluster, String name, Map<String, String> settings) {
    UnsupervisedNode master = start(cluster, "master-1", name, settings);
    await(name + " answers")
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptions()
        .until(() -> master.client().cluster().health().status() != Health.State.DOWN);
    return master;
  }

  private static UnsupervisedNode start(
      ObservedCluster cluster, String template, String name, Map<String, String> settings) {
    Path folder = folder(cluster, name);
    int port = freePort();
    Map<String, String> environment = new HashMap<>();
    environment.put("TRAINYARD_NODE_ID", name);
    environment.put("TRAINYARD_HTTP_PORT", Integer.toString(port));
    environment.put("TRAINYARD_DATA_DIR", folder.resolve("data").toString());
    environment.putAll(settings);
    try {
      Files.createDirectories(folder);
      ProcessBuilder builder = ProcessCommandLine.of(cluster.processes().process(template));
      builder.command().replaceAll(argument -> withTemporaryFolder(argument, folder));
      builder.environment().putAll(environment);
      builder
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
      URI address = URI.create("http://127.0.0.1:" + port);
      return new UnsupervisedNode(cluster, name, address, builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The folder for all files of the node with this name. */
  static Path folder(ObservedCluster cluster, String name) {
    return cluster.cluster().home().resolve("unsupervised").resolve(name);
  }

  private static String withTemporaryFolder(String argument, Path folder) {
    return argument.startsWith("-Djava.io.tmpdir=") || argument.startsWith("-Djna.tmpdir=")
        ? argument.substring(0, argument.indexOf('=') + 1) + folder
        : argument;
  }

  static int freePort() {
    return PortAvailability.ofThisMachine().anyFree("127.0.0.1");
  }

  private boolean isFree() {
    if (!process.isAlive()) {
      throw new AssertionError(name + " has exited with " + process.exitValue());
    }
    return cluster.client().cluster().workers().workers().stream()
        .anyMatch(
            worker -> worker.workerId().equals(name) && worker.isUp() && worker.freeSlots() > 0);
  }

  String name() {
    return name;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Kills the process. */
  void kill() {
    ClusterProcesses.kill(process.toHandle());
  }

  ClusterProcesses.Frozen freeze() {
    return ClusterProcesses.freeze(process.toHandle());
  }

  SlowedProcess slowDown() {
    return new SlowedProcess(process.toHandle());
  }

  /** A client that sends requests to this node only. */
  TrainyardClient client() {
    Duration timeout = Duration.ofSeconds(10);
    return new TrainyardClient(
        new ClientConfig(List.of(address), cluster.token(), timeout, timeout, null));
  }

  /** The value of a metric without labels. */
  double metric(String metric) {
    return client()
        .cluster()
        .metrics()
        .lines()
        .filter(line -> line.startsWith(metric + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(metric.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no " + metric));
  }

  /** Stops the node with SIGTERM, so that a worker hands over its run, and waits for the master. */
  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    // Until then the master would still assign runs to it.
    await(name + " is no longer UP for the master")
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptions()
        .until(() ->
            cluster.client().cluster().workers().workers().stream()
                .noneMatch(worker -> worker.workerId().equals(name) && worker.isUp()));
  }
}
