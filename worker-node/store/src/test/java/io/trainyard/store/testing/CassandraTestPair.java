package io.trainyard.store.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import io.trainyard.store.cassandra.session.CassandraLogin;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.CassandraSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Two real Cassandra nodes with two replicas; tests can kill and suspend the second one. */
public final class CassandraTestPair implements AutoCloseable {
  private static final String SECOND = "cassandra-2";

  private final ServicesForTests services;
  private final ServiceLogin login;

  public CassandraTestPair(Path home) throws IOException, InterruptedException {
    services = ServicesForTests.start(home, new Topology("pair", 0, 2, 0, 0));
    login = services.login();
  }

  public CassandraSession open(MeterRegistry meters) {
    return CassandraSession.open(settings(), Duration.ofSeconds(60), meters);
  }

  public CassandraSettings settings() {
    List<InetSocketAddress> nodes =
        Stream.of(services.endpoints().cassandraContactPoints().split(","))
            .map(node -> node.split(":"))
            .map(node -> new InetSocketAddress(node[0], Integer.parseInt(node[1])))
            .toList();
    return new CassandraSettings(
        nodes,
        services.endpoints().cassandraDatacenter(),
        2,
        new CassandraLogin(login.user(), login.password()),
        false);
  }

  /** Kills the second node without a shutdown; it stays down until {@link #returnSecond}. */
  public void killSecond() {
    ProcessHandle process = ProcessHandle.of(services.pid(SECOND)).orElseThrow();
    // Holding the service already asks the process to end, so it may have ended before the kill.
    services.stopService(SECOND);
    process.destroyForcibly();
    process.onExit().join();
    Awaitility.await()
        .until(
            () -> services.status(SECOND),
            status -> status.pid() == null && status.state() == State.DOWN);
  }

  /** Starts the second node again and returns when it accepts connections. */
  public void returnSecond() {
    services.startService(SECOND);
    Awaitility.await().until(() -> services.status(SECOND).isUp());
  }

  public void freezeSecond() {
    UnixSignals.freeze(services.pid(SECOND));
  }

  public void thawSecond() {
    UnixSignals.thaw(services.pid(SECOND));
  }

  @Override
  public void close() throws IOException {
    List<Long> pids = List.of(services.pid("cassandra-1"), services.pid(SECOND));
    services.close();
    assertThat(pids)
        .as("processes after the stop")
        .noneMatch(pid -> ProcessHandle.of(pid).isPresent());
  }
}
