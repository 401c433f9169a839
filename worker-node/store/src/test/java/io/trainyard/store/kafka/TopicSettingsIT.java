package io.trainyard.store.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** How topics are set up, and how their retention changes. */
@ExtendWith(RealServicesExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class TopicSettingsIT {
  private static final Duration SOON = Duration.ofMinutes(3);

  private static KafkaTestBroker kafka;

  @BeforeAll
  static void start(RealServices services) {
    kafka = services.kafka().reset();
  }

  private static final long WEEK = Duration.ofDays(7).toMinutes();

  @Test
  @Order(1)
  void twoNodesCanSetUpTheTopicsAtTheSameTime() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try (Admin admin = kafka.clients().admin("twice")) {
      admin.deleteTopics(List.of(Topics.TEST.topicName())).all().get();
      await()
          .atMost(SOON)
          .until(() -> !admin.listTopics().names().get().contains("trainyard.test"));
      List<CompletableFuture<Void>> both = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        both.add(
            CompletableFuture.runAsync(
                () -> new TopicSetup(admin, 1, Optional.empty()).ensure(SOON), threads));
      }
      both.forEach(CompletableFuture::join);

      Config config = config(admin, Topics.JOURNAL);
      assertThat(config.get("message.timestamp.type").value()).isEqualTo("LogAppendTime");
      assertThat(config.get("retention.ms").value()).isEqualTo("-1");
      assertThat(config.get("flush.messages").value()).isEqualTo("1");
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  @Order(1)
  void aNodeUsesNoOtherClusterThanItsOwn() throws Exception {
    try (Admin admin = kafka.clients().admin("other")) {
      String id = admin.describeCluster().clusterId().get();

      assertThat(new TopicSetup(admin, 1, Optional.of(id)).ensure(SOON)).isNotEmpty();
      assertThatThrownBy(() -> new TopicSetup(admin, 1, Optional.of("other")).ensure(SOON))
          .isInstanceOf(TrainyardException.class)
          .hasMessageStartingWith(
              "The Kafka brokers belong to another cluster (id " + id + ") than this node");
    }
  }

  @Test
  @Order(2)
  void newTopicsHaveFourSegmentsInTheirRetention() throws Exception {
    try (Admin admin = kafka.clients().admin("new")) {
      assertThat(retentionAndSegment(admin, Topics.HEARTBEATS)).containsExactly(60L, 15L);
      assertThat(retentionAndSegment(admin, Topics.TASKS)).containsExactly(WEEK, WEEK / 4);
    }
  }

  @Test
  @Order(4)
  void existingTopicsGetShorterSegmentsAndKeepTheRetentionThatAnOperatorHasSet() throws Exception {
    try (Admin admin = kafka.clients().admin("old")) {
      configure(admin, Topics.HEARTBEATS, 60, WEEK);
      configure(admin, Topics.METRICS, 120, WEEK);

      new TopicRetention(kafka.clients(), Optional.empty()).tick();

      awaitRetentionAndSegment(admin, Topics.HEARTBEATS, 60, 15);
      awaitRetentionAndSegment(admin, Topics.METRICS, 120, 30);
    }
  }

  @Test
  @Order(5)
  void aLimitShortensTheRetentionOfAllTopicsButTheJournal() throws Exception {
    try (Admin admin = kafka.clients().admin("limit")) {
      new TopicRetention(kafka.clients(), Optional.of(Duration.ofMinutes(80))).tick();

      awaitRetentionAndSegment(admin, Topics.LOGS, 80, 20);
      awaitRetentionAndSegment(admin, Topics.HEARTBEATS, 60, 15);
      assertThat(config(admin, Topics.JOURNAL).get("retention.ms").value()).isEqualTo("-1");
    }
  }

  private static void configure(Admin admin, Topics topic, long retention, long segment)
      throws Exception {
    List<AlterConfigOp> changes =
        Map.of("retention.ms", retention, "segment.ms", segment).entrySet().stream()
            .map(minutes -> new ConfigEntry(minutes.getKey(), "" + minutes.getValue() * 60_000))
            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
            .toList();
    admin.incrementalAlterConfigs(Map.of(resource(topic), changes)).all().get();
    awaitRetentionAndSegment(admin, topic, retention, segment);
  }

  private static void awaitRetentionAndSegment(
      Admin admin, Topics topic, long retention, long segment) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(retentionAndSegment(admin, topic)).containsExactly(retention, segment));
  }

  /** In minutes. */
  private static List<Long> retentionAndSegment(Admin admin, Topics topic) throws Exception {
    Config config = config(admin, topic);
    return List.of("retention.ms", "segment.ms").stream()
        .map(name -> Long.parseLong(config.get(name).value()) / 60_000)
        .toList();
  }

  private static Config config(Admin admin, Topics topic) throws Exception {
    return Objects.requireNonNull(
        admin.describeConfigs(List.of(resource(topic))).all().get().get(resource(topic)));
  }

  private static ConfigResource resource(Topics topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic.topicName());
  }
}
