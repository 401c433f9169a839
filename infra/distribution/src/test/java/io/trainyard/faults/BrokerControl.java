package io.trainyard.faults;

import static org.awaitility.Awaitility.await;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import java.util.function.Function;

/** Waits for the brokers of the shared cluster, and changes their settings. */
final class BrokerControl {
  private BrokerControl() {}

  /** Waits until every partition has all its replicas. */
  static void awaitAllReplicas(FaultTestCluster cluster) {
    await("all partitions are replicated")
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          KafkaStatus kafka = cluster.client().cluster().kafkaStatus();
          return kafka.status() == Health.State.UP && kafka.underReplicatedPartitions() == 0;
        });
  }

  /**
   * Overrides settings of a broker and restarts it. Returns when all partitions are replicated. The
   * next start of the cluster writes the original settings again.
   *
   * @param overrides lines of a properties file, made from the current settings
   */
  static void configure(
      FaultTestCluster cluster, String broker, Function<Properties, String> overrides) {
    Path file =
        cluster.cluster().home().resolve("box-full/config").resolve(broker + "-server.properties");
    try {
      Properties current = new Properties();
      try (Reader in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
        current.load(in);
      }
      Files.writeString(file, "\n" + overrides.apply(current), StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    restart(cluster, broker);
  }

  private static void restart(FaultTestCluster cluster, String broker) {
    int before = cluster.processes().restarts(broker);
    cluster.processes().terminate(broker);
    await(broker + " is restarted")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() -> cluster.processes().restarts(broker) > before);
    cluster.processes().awaitAllUp();
    awaitAllReplicas(cluster);
  }
}
