package io.trainyard.store.testing;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.store.cassandra.session.CassandraLogin;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.CassandraSettings;
import io.trainyard.store.kafka.KafkaTestBroker;
import io.trainyard.store.redis.RedisCache;
import io.trainyard.store.redis.RedisSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A real Redis server, Cassandra node and Kafka broker, shared by all tests of a module. The last
 * two start when a test first needs them. For one thread.
 */
public final class RealServices implements AutoCloseable {
  private static final String REDIS = "redis";

  private final Path home;
  private final ServicesForTests services;
  private final ServiceLogin login;
  private @Nullable ServicesForTests cassandra;
  private @Nullable KafkaTestBroker kafka;

  /** Tests empty and inspect Redis, which the user of the nodes must not. */
  private final ServiceLogin inspector = new ServiceLogin("tests", UUID.randomUUID().toString());

  /** For a test that needs services of its own; others use {@link RealServicesExtension}. */
  public RealServices() throws IOException, InterruptedException {
    home = Files.createTempDirectory("trainyard-it-");
    Path folder = Files.createDirectories(TrainyardHome.open(home).localClusterFolder("data"));
    Files.writeString(
        new LocalClusterFolder(folder).redisUsersFile(),
        "user %s on >%s ~* +@all\n".formatted(inspector.user(), inspector.password()));
    services = ServicesForTests.start(home, new Topology("data", 0, 0, 0, 0));
    login = services.login();
  }

  /** Opens a new session; all tests share the keyspace. */
  public CassandraSession cassandra(MeterRegistry meters) {
    CassandraSession session =
        CassandraSession.open(cassandraSettings(), Duration.ofSeconds(30), meters);
    session.createSchema();
    return session;
  }

  private ServicesForTests cassandraNode() {
    if (cassandra == null) {
      Topology one = new Topology("cassandra", 0, 1, 0, 0);
      cassandra =
          unchecked(() -> ServicesForTests.start(Files.createTempDirectory(home, "c"), one));
    }
    return cassandra;
  }

  /** With whatever earlier tests have left; see {@link KafkaTestBroker#reset}. */
  public KafkaTestBroker kafka() {
    if (kafka == null) {
      kafka = unchecked(() -> KafkaTestBroker.start(Files.createTempDirectory(home, "k")));
    }
    return kafka;
  }

  static <T> T unchecked(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  public CassandraSettings cassandraSettings() {
    ServiceEndpoints serviceEndpoints = cassandraNode().endpoints();
    ServiceLogin user = unchecked(cassandraNode()::login);
    List<InetSocketAddress> nodes =
        Stream.of(serviceEndpoints.cassandraContactPoints().split(","))
            .map(node -> node.split(":"))
            .map(node -> new InetSocketAddress(node[0], Integer.parseInt(node[1])))
            .toList();
    return new CassandraSettings(
        nodes,
        serviceEndpoints.cassandraDatacenter(),
        1,
        new CassandraLogin(user.user(), user.password()),
        false);
  }

  /** The process of the Cassandra node. */
  public long cassandraPid() {
    return cassandraNode().pid("cassandra-1");
  }

  /** A client that waits long enough for a busy machine. */
  public RedisCache redis(MeterRegistry meters) {
    return redis(meters, Duration.ofSeconds(30));
  }

  /**
   * A client for tests that stop Redis.
   *
   * @param patience time limit of a command
   */
  public RedisCache redis(MeterRegistry meters, Duration patience) {
    return new RedisCache(redisSettings(patience), meters);
  }

  public RedisSettings redisSettings(Duration patience) {
    return new RedisSettings(URI.create(redisUri()), patience, true);
  }

  private String redisUri() {
    return login.in(services.endpoints().redisUri());
  }

  /** Reads or changes the data in Redis directly. */
  public void inRedis(Consumer<StatefulRedisConnection<byte[], byte[]>> work) {
    RedisClient client = RedisClient.create(inspector.in(services.endpoints().redisUri()));
    try (StatefulRedisConnection<byte[], byte[]> connection =
        client.connect(ByteArrayCodec.INSTANCE)) {
      work.accept(connection);
    } finally {
      client.shutdown(Duration.ZERO, Duration.ofSeconds(1));
    }
  }

  /** Stops Redis and returns when its process has ended. */
  public void stopRedis() {
    ProcessHandle process = ProcessHandle.of(services.pid(REDIS)).orElseThrow();
    services.stopService(REDIS);
    process.onExit().orTimeout(30, TimeUnit.SECONDS).join();
  }

  /** Kills Redis; the supervisor restarts it without data. */
  public void killRedis() {
    services.kill(REDIS);
  }

  /** Suspends Redis: it keeps its connections and does not answer. */
  public void freezeRedis() {
    UnixSignals.freeze(services.pid(REDIS));
  }

  public void thawRedis() {
    UnixSignals.thaw(services.pid(REDIS));
  }

  /** Starts Redis without data and returns when it answers. */
  public void startRedis() {
    Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .untilAsserted(() -> {
          // The supervisor ignores a release before it has noticed the end of the process.
          services.startService(REDIS);
          inRedis(connection -> connection.sync().ping());
        });
  }

  @Override
  public void close() throws IOException {
    try (services;
        ServicesForTests node = cassandra;
        KafkaTestBroker broker = kafka) {
      cassandra = null;
      kafka = null;
    }
    delete(home);
  }

  static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
