package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.system.file.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the configuration files of a Kafka broker and builds its command line. The broker is also
 * a controller (KRaft).
 */
record KafkaLaunchConfig(LocalClusterConfig config) {

  List<String> command(Service broker) throws IOException {
    Path properties = config.folder().config(broker, "server.properties");
    Path logging = config.folder().config(broker, "log4j2.xml");
    // A move needs a clean stop, and the last of three brokers would wait for a quorum.
    String ofMove = config.folder().isTargetOfMove() ? "\ncontrolled.shutdown.enable=false\n" : "";
    Files.writeString(properties, properties(broker) + ofMove);
    Files.writeString(logging, Resources.text(getClass(), "kafka-log4j2.xml"));
    return JavaCommandLine.of(config.folder().scratch(broker), config.folder().logs())
        .withGuardedPorts()
        .add("-Xms64m", "-Xmx256m", "-Xss512k", "-XX:MaxDirectMemorySize=64m")
        .add("-XX:TieredStopAtLevel=1", "-Djava.net.preferIPv4Stack=true")
        .add("-Dlog4j2.configurationFile=" + logging.toUri())
        .add(config.archives().flags(JvmKind.KAFKA, broker.number() == 1))
        .run(
            config.installation().classPath(Program.KAFKA),
            "io.trainyard.kafka.BrokerMain",
            config.folder().kafkaClusterId(),
            properties.toString());
  }

  private String properties(Service broker) throws IOException {
    ServiceEndpoints endpoints = config.endpoints();
    int brokers = config.topology().brokers();
    return Resources.text(getClass(), "kafka-server.properties")
        .replace("${login}", config.folder().login().kafkaServer())
        .replace("${node}", Integer.toString(broker.number()))
        .replace("${client}", endpoints.hostPort(broker))
        .replace("${controller}", controller(broker))
        .replace("${voters}", voters())
        .replace("${data}", config.folder().data(broker).toString())
        .replace("${copies}", Integer.toString(Math.min(3, brokers)))
        .replace("${inSync}", brokers >= 3 ? "2" : "1");
  }

  private String voters() {
    return config.endpoints().servicesOf(ServiceKind.KAFKA).stream()
        .map(broker -> broker.number() + "@" + controller(broker))
        .collect(Collectors.joining(","));
  }

  private String controller(Service broker) {
    return broker.host() + ":" + config.endpoints().internalPort(broker);
  }
}
