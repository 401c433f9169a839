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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A real Kafka broker for tests, with all topics. */
public final class KafkaTestBroker implements AutoCloseable {
  public static final String BROKER = "kafka-1";
  private static final Duration SETUP_LIMIT = Duration.ofSeconds(30);
  private static final String TASKS = Topics.TASKS.topicName();
  private static final List<String> GROUPS =
      List.of(RecordLog.HISTORY_GROUP, RecordLog.WORKER_START_GROUP, Topics.WORKER_GROUP);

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

  /** Leaves all topics as new, without records and bookmarks. Starts a broker that was stopped. */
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
    Set<String> topics = new HashSet<>(admin.listTopics().names().get());
    // This topic has most of the partitions, and few tests use it.
    if (topics.contains(TASKS) && tasksAreAsNew(admin)) {
      topics.remove(TASKS);
    }
    admin.deleteTopics(topics).all().get();
    return topics.isEmpty();
  }

  private static boolean tasksAreAsNew(Admin admin) throws Exception {
    var topic = admin.describeTopics(List.of(TASKS)).allTopicNames().get().values();
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, TASKS);
    var config = admin.describeConfigs(List.of(resource)).all().get().values().iterator().next();
    for (String group : GROUPS) {
      var bookmarks = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
      if (bookmarks.keySet().stream().anyMatch(partition -> partition.topic().equals(TASKS))) {
        return false;
      }
    }
    return topic.iterator().next().partitions().size() == Topics.TASKS.partitions()
        && TopicSetup.settingsOf(Topics.TASKS).entrySet().stream()
            .allMatch(setting -> setting.getValue().equals(config.get(setting.getKey()).value()))
        && hasNoTasks(admin);
  }

  private static boolean hasNoTasks(Admin admin) throws Exception {
    Map<TopicPartition, OffsetSpec> ends =
        Partition.allOf(Topics.TASKS).stream()
            .collect(Collectors.toMap(KafkaRecords::toKafka, _ -> OffsetSpec.latest()));
    return admin.listOffsets(ends).all().get().values().stream().allMatch(end -> end.offset() == 0);
  }

  /** Also waits for the leaders, and for the topic in which Kafka keeps the bookmarks. */
  private boolean isEmpty() {
    return GROUPS.stream().allMatch(group -> log.bookmarks(group).join().isEmpty())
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
