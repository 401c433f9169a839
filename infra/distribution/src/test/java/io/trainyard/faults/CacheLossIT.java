package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.localcluster.ServiceLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Redis is killed, emptied and frozen while a run reads its data through it. */
@Tag("fault")
class CacheLossIT extends FaultTest {
  /** One worker: helpers need Redis, so their loss would count as slowness of the cache. */
  private static final TaskRequest TASK = FaultTasks.large(1);

  private static final int EPOCHS = 5;
  private static final Duration FREEZE = Duration.ofSeconds(15);

  @Test
  void theRunGoesOnAndTheCacheIsUsedAgain() {
    FaultMeasurement measurement = new FaultMeasurement("Redis");
    String run = submit(TASK);
    // The first epochs are slower: the JVM compiles the code, and the cache is empty.
    nextEpochs(run);

    double before = FaultMeasurement.median(nextEpochs(run));
    cluster.processes().kill("redis");
    printSlowdown(measurement, "killed", before, nextEpochs(run));
    await().atMost(FaultTestCluster.TIMEOUT).until(() -> redisIs(Health.State.UP));
    before = FaultMeasurement.median(nextEpochs(run));
    flush(run);
    printSlowdown(measurement, "flushed", before, nextEpochs(run));
    before = FaultMeasurement.median(nextEpochs(run));
    long moment = FaultMeasurement.now();
    try (ClusterProcesses.Frozen frozen = cluster.processes().freeze("redis")) {
      printSlowdown(measurement, "frozen", before, nextEpochs(run));
      FaultMeasurement.awaitElapsed(moment, FREEZE);
      assertThat(redisIs(Health.State.UP)).isFalse();
    }
    long woken = FaultMeasurement.now();
    await().atMost(FaultTestCluster.TIMEOUT).until(() -> redisIs(Health.State.UP));
    measurement.print("the master reports UP after, ms", FaultMeasurement.since(woken).toMillis());
    await().atMost(FaultTestCluster.TIMEOUT).until(this::breakersAreClosed);
    measurement.print(
        "all circuit breakers are closed after, ms", FaultMeasurement.since(woken).toMillis());
    assertThat(cluster.finishAfterEpoch(run).attempts()).hasSize(1);
  }

  /** Waits for the next epochs of the run. */
  private List<Metric.Epoch> nextEpochs(String run) {
    int before = cluster.epochs(run).size();
    cluster.awaitRun(
        run, view -> cluster.epochs(run).size() >= before + EPOCHS, FaultTestCluster.TIMEOUT);
    return cluster.epochs(run).subList(before, before + EPOCHS);
  }

  /** Compares with the epochs just before, because the load of the computer changes. */
  private static void printSlowdown(
      FaultMeasurement measurement, String what, double before, List<Metric.Epoch> epochs) {
    double ratio = FaultMeasurement.median(epochs) / before;
    measurement.print(
        "median epoch while " + what, String.format(Locale.ROOT, "%.2f times as long", ratio));
  }

  private void flush(String run) {
    String dataset = Objects.requireNonNull(cluster.client().runs().find(run).datasetId());
    String keys =
        cluster.client().datasets().chunks(dataset).chunks().stream()
            .map(chunk -> " trainyard:chunk:" + chunk.id())
            .collect(Collectors.joining());
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), cluster.processes().port("redis"))) {
      ServiceLogin login = cluster.cluster().login();
      String commands =
          "AUTH " + login.user() + " " + login.password() + "\r\nUNLINK" + keys + "\r\n";
      socket.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));
      byte[] answers = socket.getInputStream().readNBytes(7);
      assertThat(new String(answers, StandardCharsets.US_ASCII)).matches("\\+OK\r\n:[1-9]");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean redisIs(Health.State state) {
    return cluster.health("redis").status() == state;
  }

  private boolean breakersAreClosed() {
    return List.of("master-1", "worker-1", "worker-2").stream()
        .allMatch(node -> cluster.metricsOf(node).contains("trainyard_cache_breaker_state 0.0"));
  }
}
