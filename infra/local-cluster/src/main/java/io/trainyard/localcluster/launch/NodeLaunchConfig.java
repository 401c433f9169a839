package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.localcluster.install.NativeLibrariesFolder;
import io.trainyard.localcluster.sharing.ComputerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the command line and the environment of a master or worker. All settings of a node are
 * environment variables.
 */
final class NodeLaunchConfig {
  /**
   * Variables for the {@code trainyard} command and for containers. Nodes must not get them,
   * because a node refuses to start with an unknown setting.
   */
  static final Set<String> OWN_VARIABLES =
      Set.of(
          "TRAINYARD_PORTS",
          "TRAINYARD_TRACE",
          "TRAINYARD_WRITE_ARCHIVES",
          "TRAINYARD_JAVA",
          "TRAINYARD_JAVA_MIRROR",
          "TRAINYARD_PYTHON",
          "TRAINYARD_CLUSTER",
          "TRAINYARD_COMPOSE_DIR",
          "TRAINYARD_ALERT_WEBHOOK",
          "TRAINYARD_ALERT_EMAIL",
          "TRAINYARD_TEST_REQUIRE_WEIGHTS");

  static final String MAIN = "io.trainyard.node.Main";

  static final String EMBEDDED_DIR = "TRAINYARD_EMBEDDED_DIR";
  private static final String HELD_BYTES = "TRAINYARD_WORKER_HELD_BYTES";

  private final LocalClusterConfig config;
  private final Map<String, String> inherited;
  private final NodeJvmTuning tuning = NodeJvmTuning.forThisMachine();

  NodeLaunchConfig(LocalClusterConfig config, Map<String, String> inherited) {
    this.inherited = inherited;
    this.config = config;
  }

  List<String> command(Service node) throws IOException {
    return jvm(node)
        .add(config.archives().flags(kind(node), node.number() == 1))
        .run(config.installation().classPath(Program.NODE), MAIN, "--role", node.kind().label());
  }

  /** The program that copies the data between this cluster and the embedded mode. */
  List<String> moveCommand(Service master, boolean toEmbedded) throws IOException {
    return jvm(master)
        .add(config.archives().flags(JvmKind.MASTER, false))
        .run(
            config.installation().classPath(Program.NODE),
            MAIN,
            "--move",
            toEmbedded ? "to-embedded" : "to-cluster");
  }

  private JavaCommandLine jvm(Service node) throws IOException {
    Path natives =
        new NativeLibrariesFolder(config.installation(), config.home().nativeLibraries()).folder();
    JavaCommandLine line =
        JavaCommandLine.of(config.folder().scratch(node), config.folder().logs());
    return node.kind() == ServiceKind.WORKER
        ? line.add(tuning.workerFlags(natives, ThreadLimit.of(inherited)))
        : line.withGuardedPorts().add(tuning.masterFlags(natives));
  }

  private JvmKind kind(Service node) {
    boolean worker = node.kind() == ServiceKind.WORKER;
    if (config.topology().isEmbedded()) {
      return worker ? JvmKind.EMBEDDED_WORKER : JvmKind.EMBEDDED_MASTER;
    }
    return worker ? JvmKind.WORKER : JvmKind.MASTER;
  }

  Map<String, String> environment(Service node) throws IOException {
    ServiceEndpoints endpoints = config.endpoints();
    Map<String, String> env = new HashMap<>(tuning.environment());
    // In the C locale, Java could not write file names with umlauts.
    env.put("LC_ALL", "C.UTF-8");
    String prefix = config.nodeIdPrefix();
    env.put("TRAINYARD_NODE_ID", prefix + node.name());
    String computer =
        prefix.isEmpty()
            ? ComputerName.ofThisComputer(System.getenv())
            : prefix.substring(0, prefix.length() - 1);
    env.put("TRAINYARD_COMPUTER", computer);
    if (!prefix.isEmpty()) {
      // Other computers cannot reach this address, but it differs from those of their nodes.
      env.put("TRAINYARD_HTTP_ADVERTISED_URL", "http://" + computer + ":" + endpoints.port(node));
    }
    env.put("TRAINYARD_HTTP_HOST", node.host());
    env.put("TRAINYARD_HTTP_PORT", Integer.toString(endpoints.port(node)));
    env.put("TRAINYARD_KAFKA_CLUSTER_ID", config.folder().kafkaClusterId());
    env.putAll(config.topology().isEmbedded() ? embeddedSettings() : serviceSettings());
    env.put("TRAINYARD_MASTER_URLS", String.join(",", endpoints.addresses(ServiceKind.MASTER)));
    env.put("TRAINYARD_TOKEN_FILE", config.home().tokenFile().toString());
    env.put("TRAINYARD_HOME", config.home().folder().toString());
    env.put("TRAINYARD_THREADS_FILE", config.home().folder().resolve("threads").toString());
    if (node.kind() == ServiceKind.WORKER && inherited.getOrDefault(HELD_BYTES, "").isBlank()) {
      env.put(HELD_BYTES, Long.toString(NodeJvmTuning.HELD_BYTES));
    }
    env.put("TRAINYARD_DATA_DIR", config.folder().data(node).toString());
    return env;
  }

  private Map<String, String> embeddedSettings() {
    return Map.of(
        EMBEDDED_DIR,
        config.folder().embeddedStore().toString(),
        "TRAINYARD_DEMAND_FILE",
        config.folder().demandFile().toString());
  }

  private Map<String, String> serviceSettings() throws IOException {
    ServiceEndpoints endpoints = config.endpoints();
    Map<String, String> env = new HashMap<>();
    env.put("TRAINYARD_KAFKA_BOOTSTRAP", endpoints.kafkaBootstrap());
    env.put("TRAINYARD_KAFKA_CONFIG_FILE", kafkaClientFile().toString());
    env.put("TRAINYARD_CASSANDRA_CONTACT_POINTS", endpoints.cassandraContactPoints());
    env.put("TRAINYARD_CASSANDRA_DATACENTER", endpoints.cassandraDatacenter());
    env.put(
        "TRAINYARD_CASSANDRA_REPLICATION_FACTOR", Integer.toString(endpoints.replicationFactor()));
    ServiceLogin login = config.folder().login();
    env.put("TRAINYARD_CASSANDRA_USERNAME", login.user());
    env.put("TRAINYARD_CASSANDRA_PASSWORD", login.password());
    env.put("TRAINYARD_REDIS_URI", login.in(endpoints.redisUri()));
    env.put("TRAINYARD_REDIS_OWNER", "self");
    return env;
  }

  private Path kafkaClientFile() throws IOException {
    Path file = config.folder().kafkaClientFile();
    StringBuilder text = new StringBuilder();
    config
        .folder()
        .login()
        .kafkaClient()
        .forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
    PrivateFile.write(file, text.toString());
    return file;
  }
}
