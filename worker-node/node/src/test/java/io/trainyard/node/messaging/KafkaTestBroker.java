package io.trainyard.node.messaging;

import io.trainyard.localcluster.ServicesForTests;
import io.trainyard.localcluster.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;

/** A real Kafka broker for tests, with all topics. */
public final class KafkaTestBroker implements AutoCloseable {
  public static final String BROKER = "kafka-1";
  private static final Duration SETUP_LIMIT = Duration.ofSeconds(30);

  private final ServicesForTests services;
  private final KafkaClients clients;

  private KafkaTestBroker(ServicesForTests services) throws IOException {
    this.services = services;
    this.clients =
        new KafkaClients(
            services.endpoints().kafkaBootstrap(), "test", services.login().kafkaClient());
  }

  public static KafkaTestBroker start(Path home) throws Exception {
    KafkaTestBroker kafka =
        new KafkaTestBroker(ServicesForTests.start(home, new Topology("kafka", 1, 0, 0, 0)));
    kafka.setUpTopics();
    return kafka;
  }

  void setUpTopics() {
    try (Admin admin = clients.admin("setup")) {
      new TopicSetup(admin, 1, Optional.empty()).ensure(SETUP_LIMIT);
    }
  }

  public KafkaClients clients() {
    return clients;
  }

  public ServicesForTests box() {
    return services;
  }

  @Override
  public void close() throws Exception {
    services.close();
  }
}
