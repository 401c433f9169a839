package io.trainyard.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.cluster.DatabaseReport;
import io.trainyard.node.config.HostPort;
import io.trainyard.node.config.JoinedWorkers;
import io.trainyard.node.config.KafkaClientProperties;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.config.RedisOwner;
import io.trainyard.store.NativeLibraries;
import io.trainyard.store.Stores;
import io.trainyard.store.cassandra.session.CassandraLogin;
import io.trainyard.store.cassandra.session.CassandraSettings;
import io.trainyard.store.cluster.ClusterSettings;
import io.trainyard.store.cluster.ClusterStores;
import io.trainyard.store.embedded.DatabaseRecovery;
import io.trainyard.store.embedded.EmbeddedStores;
import io.trainyard.store.kafka.KafkaClients;
import io.trainyard.store.redis.RedisSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Opens the stores that a node's settings name. Only this class knows which kinds there are. */
final class ConfiguredStores {
  /** How long a starting node waits for each service, which may be starting too. */
  static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  private ConfiguredStores() {}

  static Stores open(NodeConfig config, Clock clock, MeterRegistry meters) {
    return config.embeddedDir().isPresent()
        ? embedded(config.embeddedDir().get(), clock, meters)
        : cluster(config, clock, meters);
  }

  static Stores embedded(Path folder, Clock clock, MeterRegistry meters) {
    nativesFolder().ifPresent(NativeLibraries::installSqliteIn);
    return EmbeddedStores.open(folder, clock, meters);
  }

  static DatabaseReport checkDatabase(Path folder, boolean restore) {
    nativesFolder().ifPresent(NativeLibraries::installSqliteIn);
    DatabaseRecovery recovery = new DatabaseRecovery(folder, Clock.system(ZoneId.systemDefault()));
    return restore ? recovery.restore() : recovery.check();
  }

  static Stores cluster(NodeConfig config, Clock clock, MeterRegistry meters) {
    KafkaClients kafka =
        new KafkaClients(
            HostPort.join(config.kafka().bootstrap()),
            config.nodeId(),
            config.kafka().configFile().map(KafkaClientProperties::values).orElse(Map.of()));
    ClusterSettings settings =
        new ClusterSettings(kafka, config.kafka().clusterId(), cassandra(config), redis(config));
    return ClusterStores.open(settings, START_TIMEOUT, clock, meters);
  }

  /** The folder with the native libraries of training, if one is set; others go beside them. */
  static Optional<Path> nativesFolder() {
    return Optional.ofNullable(System.getProperty("org.bytedeco.javacpp.cachedir")).map(Path::of);
  }

  private static CassandraSettings cassandra(NodeConfig config) {
    List<InetSocketAddress> contacts =
        config.cassandra().contactPoints().stream()
            .map(point -> new InetSocketAddress(point.host(), point.port()))
            .toList();
    return new CassandraSettings(
        contacts,
        config.cassandra().datacenter(),
        config.cassandra().replicationFactor(),
        config
            .cassandra()
            .username()
            .map(user -> new CassandraLogin(user, config.cassandra().password().orElse("")))
            .orElse(null),
        JoinedWorkers.include(config));
  }

  private static RedisSettings redis(NodeConfig config) {
    return new RedisSettings(
        config.redis().uri(),
        JoinedWorkers.include(config)
            ? RedisSettings.SLOW_LINK_TIMEOUT
            : RedisSettings.DEFAULT_TIMEOUT,
        config.redis().owner() == RedisOwner.SELF);
  }
}
