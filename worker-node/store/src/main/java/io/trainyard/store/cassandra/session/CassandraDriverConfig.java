package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import io.trainyard.store.cassandra.CassandraSchema;
import java.time.Duration;
import java.util.List;

/**
 * The settings of the Cassandra driver. Its defaults suit small rows: pages of 5000 rows, 2 s for
 * reads and writes alike, no statement idempotent.
 */
final class CassandraDriverConfig {
  static final String READ = "read";

  /** Profile for reads from one node, if there is no quorum. */
  static final String READ_ONE = "one";

  /** Profile for writes to a quorum. The server, too, gives writes less time than reads. */
  static final String WRITE = "write";

  static final String WRITE_ONE = "write-one";

  /** Profile for probes and preparations, which need a quick answer. */
  static final String SHORT = "short";

  /** A little longer than the timeouts of the server, so that its own error arrives. */
  private static final Duration READ_TIMEOUT = Duration.ofMillis(5500);

  private static final Duration WRITE_TIMEOUT = Duration.ofMillis(2500);
  private static final Duration CONTROL_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(1500);

  /** A frozen node never answers; after this time the driver asks another one. */
  private static final Duration SECOND_NODE_DELAY = Duration.ofMillis(400);

  /**
   * At 2 Mbit/s, the parts that two workers have in flight take about so long, and each request
   * queues behind them. Repeating them earlier would only lengthen that queue.
   */
  static final Duration SLOW_LINK_DELAY = Duration.ofSeconds(75);

  private CassandraDriverConfig() {}

  /** Returns 0 with several replicas, where it would delay the fallback from a frozen node. */
  static Duration linkDelay(CassandraSettings settings) {
    return settings.slowLink() && settings.replicas() == 1 ? SLOW_LINK_DELAY : Duration.ZERO;
  }

  static DriverConfigLoader loader(CassandraSettings settings) {
    Duration delay = linkDelay(settings);
    return profiles(common(settings, delay), delay).build();
  }

  private static ProgrammaticDriverConfigLoaderBuilder common(
      CassandraSettings settings, Duration delay) {
    return DriverConfigLoader.programmaticBuilder()
        .withString(DefaultDriverOption.SESSION_NAME, "trainyard")
        .withString(DefaultDriverOption.LOAD_BALANCING_LOCAL_DATACENTER, settings.datacenter())
        .withClass(DefaultDriverOption.ADDRESS_TRANSLATOR_CLASS, TunnelAddressTranslator.class)
        .withStringList(
            TunnelAddressTranslator.ADDRESSES,
            TunnelAddressTranslator.onLoopback(settings.contactPoints()))
        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, READ_TIMEOUT)
        .withInt(DefaultDriverOption.REQUEST_PAGE_SIZE, CassandraSession.ROWS_PER_PAGE)
        .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
        .withBoolean(DefaultDriverOption.RECONNECT_ON_INIT, true)
        .withBoolean(DefaultDriverOption.CONNECTION_WARN_INIT_ERROR, false)
        .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, Duration.ofSeconds(2))
        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, CONTROL_TIMEOUT)
        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, CONTROL_TIMEOUT)
        .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
        .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(2))
        .withDuration(DefaultDriverOption.HEARTBEAT_INTERVAL, Duration.ofSeconds(5))
        .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, delay.plusSeconds(3))
        // By default the driver collects schema events for a second, which every DDL statement
        // would wait for.
        .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(20))
        .withDuration(
            DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_INTERVAL, Duration.ofMillis(50))
        .withStringList(
            DefaultDriverOption.METADATA_SCHEMA_REFRESHED_KEYSPACES,
            List.of(CassandraSchema.KEYSPACE))
        .withInt(DefaultDriverOption.NETTY_IO_SIZE, 2)
        .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
        .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
        .withDuration(DefaultDriverOption.CONFIG_RELOAD_INTERVAL, Duration.ZERO)
        // Preparing on all nodes would wait for a frozen one. A node prepares an unknown statement
        // when it is first executed there.
        .withBoolean(DefaultDriverOption.PREPARE_ON_ALL_NODES, false);
  }

  private static ProgrammaticDriverConfigLoaderBuilder profiles(
      ProgrammaticDriverConfigLoaderBuilder builder, Duration delay) {
    builder
        .startProfile(READ)
        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, READ_TIMEOUT.plus(delay))
        .startProfile(WRITE)
        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, WRITE_TIMEOUT.plus(delay))
        .startProfile(SHORT)
        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, SHORT_TIMEOUT.plus(delay));
    configureSingleNode(builder.startProfile(READ_ONE), READ_TIMEOUT.plus(delay));
    configureSingleNode(builder.startProfile(WRITE_ONE), WRITE_TIMEOUT.plus(delay));
    return builder.endProfile();
  }

  private static void configureSingleNode(
      ProgrammaticDriverConfigLoaderBuilder profile, Duration timeout) {
    profile
        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_ONE")
        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, timeout)
        .withString(
            DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS,
            "ConstantSpeculativeExecutionPolicy")
        .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, 2)
        .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, SECOND_NODE_DELAY);
  }
}
