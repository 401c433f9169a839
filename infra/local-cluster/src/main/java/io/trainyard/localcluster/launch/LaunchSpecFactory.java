package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.port.PortAllocator;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.system.converter.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Writes the configuration files of the services and defines how to start each one. For one use by
 * one thread.
 */
public final class LaunchSpecFactory {
  private static final Duration KAFKA_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration TIME_TO_FLUSH_A_MOVE = Duration.ofSeconds(90);
  private static final Duration TIME_TO_WRITE_ARCHIVE = Duration.ofSeconds(30);

  /**
   * glibc gives the many threads of a service up to eight arenas for each core, and each of them
   * keeps the memory that was freed in it.
   */
  private static final Map<String, String> MALLOC_LIMITS = Map.of("MALLOC_ARENA_MAX", "2");

  private final LocalClusterConfig config;
  private final Map<String, String> environment;

  public LaunchSpecFactory(LocalClusterConfig config, Map<String, String> environment) {
    this.config = config;
    this.environment = environment;
  }

  public List<LaunchSpec> create() throws IOException {
    List<LaunchSpec> launchSpecs = new ArrayList<>();
    for (Service service : config.topology().services()) {
      launchSpecs.add(create(service));
    }
    return launchSpecs;
  }

  /** Prepares one service, which may be an addition to the topology. */
  public LaunchSpec create(Service service) throws IOException {
    Files.createDirectories(config.folder().data(service));
    List<String> command =
        switch (service.kind()) {
          case KAFKA -> new KafkaLaunchConfig(config).command(service);
          case CASSANDRA -> new CassandraLaunchConfig(config).command(service);
          case REDIS -> new RedisLaunchConfig(config, SearchPath.of(environment)).command(service);
          case MASTER, WORKER -> new NodeLaunchConfig(config, environment).command(service);
          case GATEWAY -> new GatewayLaunchConfig(config).gateway(service);
          case TUNNEL -> new GatewayLaunchConfig(config).tunnel(service);
        };
    Path folder = config.workingFolder(service);
    return new LaunchSpec(
        service,
        command,
        addedVariables(service),
        NodeLaunchConfig.OWN_VARIABLES,
        folder,
        config.folder().log(service),
        config.folder().isTargetOfMove()
            ? TIME_TO_FLUSH_A_MOVE
            : shutdownTimeout(service, command));
  }

  /**
   * Prepares the program that copies all data between this cluster, which has no nodes, and the
   * embedded mode. It has the settings of a master, but listens on no port.
   */
  public LaunchSpec createMove(LocalClusterFolder embedded) throws IOException {
    Service master = new Service(ServiceKind.MASTER, 1);
    NodeLaunchConfig node =
        new NodeLaunchConfig(
            config.with(config.endpoints().with(master, PortAllocator.defaultPort(master))),
            environment);
    Map<String, String> variables = node.environment(master);
    variables.put(NodeLaunchConfig.EMBEDDED_DIR, embedded.embeddedStore().toString());
    variables.put("TRAINYARD_DATA_DIR", config.folder().scratch(master).toString());
    return new LaunchSpec(
        master,
        node.moveCommand(master, embedded.isTargetOfMove()),
        variables,
        NodeLaunchConfig.OWN_VARIABLES,
        config.workingFolder(master),
        config.home().moveLog(),
        SHUTDOWN_TIMEOUT);
  }

  private Map<String, String> addedVariables(Service service) throws IOException {
    return switch (service.kind()) {
      case MASTER, WORKER -> new NodeLaunchConfig(config, environment).environment(service);
      case KAFKA, CASSANDRA -> MALLOC_LIMITS;
      case REDIS, GATEWAY, TUNNEL -> Map.of();
    };
  }

  /**
   * How long a service may take to shut down. A broker without a quorum would take five minutes, so
   * it gets less time. A JVM that writes a class archive gets more, because that can be slow on a
   * busy computer.
   */
  private static Duration shutdownTimeout(Service service, List<String> command) {
    Duration usual =
        service.kind() == ServiceKind.KAFKA ? KAFKA_SHUTDOWN_TIMEOUT : SHUTDOWN_TIMEOUT;
    return ClassDataSharing.isWrittenBy(command) ? usual.plus(TIME_TO_WRITE_ARCHIVE) : usual;
  }
}
