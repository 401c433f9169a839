package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.install.CassandraJava;
import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.localcluster.port.PortGuard;
import io.trainyard.system.file.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the configuration files of a Cassandra node and builds its command line. The node runs
 * with 400 MB of heap. Do not remove the gossip quarantine delay from the JVM options: without a
 * ring delay it would be zero, and two nodes that start slowly would forget each other for good.
 */
record CassandraLaunchConfig(LocalClusterConfig config) {
  /** A node would measure this at each start, which takes a second. */
  private static final int MEMTABLE_ROW_OVERHEAD_BYTES = 180;

  List<String> command(Service node) throws IOException {
    Path yaml = write(node, "cassandra.yaml", yaml(node));
    Path rack = write(node, "rackdc.properties", "dc=dc1\nrack=rack1\n");
    Path logging = write(node, "logback.xml", Resources.text(getClass(), "cassandra-logback.xml"));
    Path java = CassandraJava.ofThisMachine().require().executable();
    return new JavaCommandLine(java, config.folder().scratch(node), config.folder().logs())
        .add("-Dfile.encoding=UTF-8")
        .withGuardedPorts()
        .add("-Dcassandra.native.epoll.enabled=" + !PortGuard.isSupported())
        .add("-Xms256m", "-Xmx400m", "-Xss512k", "-XX:MaxDirectMemorySize=128m")
        .add("-XX:TieredStopAtLevel=1")
        .add("-Dcassandra.config=" + yaml.toUri())
        .add("-Dcassandra-rackdc.properties=" + rack.toUri())
        .add("-Dtrainyard.password-file=" + config.folder().passwordFile())
        .add("-Dcassandra.storagedir=" + config.folder().data(node))
        .add("-Dlogback.configurationFile=" + logging.toUri())
        .add("-Dcassandra.memtable.row_overhead_size=" + MEMTABLE_ROW_OVERHEAD_BYTES)
        .add(
            Resources.text(getClass(), "cassandra-jvm.options")
                .lines()
                .filter(f -> !f.isBlank())
                .toList())
        .add(config.archives().flags(JvmKind.CASSANDRA, node.number() == 1))
        .run(
            config.installation().classPath(Program.CASSANDRA),
            "org.apache.cassandra.service.CassandraDaemon");
  }

  private Path write(Service node, String file, String text) throws IOException {
    return Files.writeString(config.folder().config(node, file), text);
  }

  private String yaml(Service node) throws IOException {
    ClusterCertificate certificate = ClusterCertificate.of(config.folder());
    return Resources.text(getClass(), "cassandra.yaml")
        .replace("${cluster}", "trainyard-" + config.topology().name())
        .replace("${token}", DataLayoutFingerprint.token(node))
        .replace("${host}", node.host())
        .replace("${storagePort}", Integer.toString(config.endpoints().internalPort(node)))
        .replace("${nativePort}", Integer.toString(config.endpoints().port(node)))
        .replace("${seeds}", seeds())
        .replace("${keyStore}", certificate.keyStore().toString())
        .replace("${trustStore}", certificate.trustStore().toString())
        .replace("${password}", config.folder().login().password())
        .replace("${data}", config.folder().data(node).toString());
  }

  /** All nodes are seeds, so that the nodes of an empty ring can start in parallel. */
  private String seeds() {
    Stream<Service> nodes = config.endpoints().servicesOf(ServiceKind.CASSANDRA).stream();
    return nodes
        .map(node -> node.host() + ":" + config.endpoints().internalPort(node))
        .collect(Collectors.joining(","));
  }
}
