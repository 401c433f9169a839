package io.trainyard.store.kafka;

import static org.awaitility.Awaitility.await;

import io.trainyard.contract.topic.Topics;
import io.trainyard.localcluster.Topology;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.ServicesForTests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/** A real Kafka broker for tests, with all topics. */
public final class KafkaTestBroker implements AutoCloseable {
  public static final String BROKER = "kafka-1";
  private static final Duration SETUP_LIMIT = Duration.ofSeconds(30);

  private final ServicesForTests services;
  private final KafkaClients clients;
  private KafkaLog log;
  private boolean used;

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

  /** Makes all topics new, without records and bookmarks. Starts the broker if it was stopped. */
  public KafkaTestBroker reset() {
    if (used) {
      log.close();
      services.startService(BROKER);
      try (Admin admin = clients.admin("reset")) {
        await()
            .atMost(SETUP_LIMIT.multipliedBy(3))
            .ignoreExceptions()
            .until(() -> hasDeletedAll(admin));
      }
      log = KafkaLog.open(clients, Optional.empty(), SETUP_LIMIT);
    }
    used = true;
    await().atMost(SETUP_LIMIT).ignoreExceptions().until(this::isEmpty);
    return this;
  }

  private static boolean hasDeletedAll(Admin admin) throws Exception {
    Set<String> topics = admin.listTopics().names().get();
    admin.deleteTopics(topics).all().get();
    return topics.isEmpty();
  }

  /** Also waits for the leaders, and for the topic in which Kafka keeps the bookmarks. */
  private boolean isEmpty() {
    return Stream.of(RecordLog.HISTORY_GROUP, RecordLog.WORKER_START_GROUP, Topics.WORKER_GROUP)
            .allMatch(group -> log.bookmarks(group).join().isEmpty())
        && Partition.allOf(Topics.values()).stream().allMatch(p -> log.endOffset(p).join() == 0);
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
  public void close() throws IOException {
    log.close();
    services.close();
  }
}
