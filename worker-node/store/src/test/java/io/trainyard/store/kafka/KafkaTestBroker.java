package io.trainyard.store.kafka;

import io.trainyard.localcluster.ServicesForTests;
import io.trainyard.localcluster.Topology;
import io.trainyard.store.log.RecordLog;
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
  private final KafkaLog log;

  private KafkaTestBroker(ServicesForTests services) throws IOException {
    this.services = services;
    this.clients =
        new KafkaClients(
            services.endpoints().kafkaBootstrap(), "test", services.login().kafkaClient());
    this.log = KafkaLog.open(clients, Optional.empty(), SETUP_LIMIT);
  }

  public static KafkaTestBroker start(Path home) throws Exception {
    return new KafkaTestBroker(ServicesForTests.start(home, new Topology("kafka", 1, 0, 0, 0)));
  }

  void setUpTopics() {
    try (Admin admin = clients.admin("setup")) {
      new TopicSetup(admin, 1, Optional.empty()).ensure(SETUP_LIMIT);
    }
  }

  public RecordLog log() {
    return log;
  }

  public KafkaClients clients() {
    return clients;
  }

  public ServicesForTests box() {
    return services;
  }

  @Override
  public void close() throws Exception {
    log.close();
    services.close();
  }
}
