package io.trainyard.store.testing;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Real Kafka, Cassandra and Redis for integration tests, on free ports. They are child processes of
 * the test's JVM and exit with it, even when it is killed. Thread-safe.
 *
 * <pre>{@code
 * try (var services = ServicesForTests.start(home, Topology.standard().withoutNodes())) {
 *   connect(services.endpoints().kafkaBootstrap(), services.login());
 * }
 * }</pre>
 */
public final class ServicesForTests implements AutoCloseable {
  private final LocalCluster cluster;

  private ServicesForTests(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns once every service is ready.
   *
   * @param home a folder for this test alone, for example JUnit's {@code @TempDir}
   * @throws LocalClusterException if a service does not start
   */
  public static ServicesForTests start(Path home, Topology topology)
      throws IOException, InterruptedException {
    LocalCluster cluster =
        LocalCluster.start(
            TrainyardHome.open(home), topology, RequestedPorts.anyFree(), Installation.find());
    Optional<StartFailure> failure = cluster.supervisor().outcome().join();
    if (failure.isPresent()) {
      cluster.close();
      throw new LocalClusterException(failure.get().message());
    }
    return new ServicesForTests(cluster);
  }

  public ServiceEndpoints endpoints() {
    return cluster.endpoints();
  }

  public ServiceLogin login() throws IOException {
    return cluster.login();
  }

  /** The status of a service, for example {@code kafka-1}, {@code cassandra-2} or {@code redis}. */
  public ServiceStatus status(String service) {
    return cluster.supervisor().snapshot().services().stream()
        .filter(status -> status.name().equals(service))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no service " + service));
  }

  /**
   * The process id of a service.
   *
   * @throws IllegalStateException if the service does not run now
   */
  public long pid(String service) {
    Long pid = status(service).pid();
    if (pid == null) {
      throw new IllegalStateException(service + " does not run");
    }
    return pid;
  }

  /** Kills a service as {@code kill -9} does. The supervisor restarts it a second later. */
  public void kill(String service) {
    ProcessHandle.of(pid(service)).ifPresent(ProcessHandle::destroyForcibly);
  }

  /** Stops a service until {@link #startService} starts it again. */
  public void stopService(String service) {
    cluster.supervisor().stopService(service);
  }

  public void startService(String service) {
    cluster.supervisor().startService(service);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
