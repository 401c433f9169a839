package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.localcluster.sharing.GatewayConfig;
import io.trainyard.localcluster.sharing.GatewayMain;
import io.trainyard.localcluster.sharing.TunnelConfig;
import io.trainyard.localcluster.sharing.TunnelMain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the configuration files of the two programs that connect computers, and builds their
 * command lines: the gateway of a shared cluster, and the tunnel of a computer that has joined one.
 */
record GatewayLaunchConfig(LocalClusterConfig config) {

  List<String> gateway(Service gateway) throws IOException {
    GatewayConfig settings =
        new GatewayConfig(
            config.endpoints().port(gateway),
            config.folder().kafkaClusterId(),
            config.folder().login().password(),
            config.home().token().secret(),
            config.endpoints().hostPort(new Service(ServiceKind.MASTER, 1)),
            config.topology().isEmbedded() ? Map.of() : services(),
            config.folder().sharedClusterFile().toString(),
            ClusterCertificate.of(config.folder()).keyStore().toString(),
            config.home().sharingEndedFile().toString(),
            null);
    return command(gateway, GatewayMain.class, settings);
  }

  List<String> tunnel(Service tunnel) throws IOException {
    String joined = config.folder().joinedClusterFile().toString();
    return command(tunnel, TunnelMain.class, new TunnelConfig(joined, services()));
  }

  /** The services that workers on other computers need. */
  private Map<String, String> services() {
    ServiceEndpoints endpoints = config.endpoints();
    Map<String, String> services = new TreeMap<>();
    for (ServiceKind kind :
        List.of(ServiceKind.KAFKA, ServiceKind.CASSANDRA, ServiceKind.REDIS, ServiceKind.MASTER)) {
      endpoints
          .servicesOf(kind)
          .forEach(service -> services.put(service.name(), endpoints.hostPort(service)));
    }
    return services;
  }

  /** Leaves out the flag for quick compilation, because encryption would be slow. */
  private List<String> command(Service service, Class<?> main, Record settings) throws IOException {
    Path file = config.folder().config(service, "config.json");
    PrivateFile.writeJson(file, settings);
    return JavaCommandLine.of(config.folder().scratch(service), config.folder().logs())
        .add("-Xms16m", "-Xmx256m", "-Xss256k", "-XX:MaxDirectMemorySize=128m")
        .add("-Dlogback.configurationFile=supervisor-logback.xml")
        .run(config.installation().classPath(Program.GATEWAY), main.getName(), file.toString());
  }
}
