package io.trainyard.node.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.health.LogDiagnostics;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.store.kafka.KafkaTestBroker;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The status of a real broker, and at last what a node does without it. */
@ExtendWith(RealServicesExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class MessagingWithoutBrokerIT {
  private static final int OUTAGE = 100;
  private static final Duration SOON = Duration.ofSeconds(20);
  private static KafkaTestBroker kafka;
  @AutoClose private static LogDiagnostics probe;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  @BeforeAll
  static void start(RealServices services) {
    kafka = services.kafka().reset();
    probe = new LogDiagnostics(kafka.log(), "node-1", Clock.systemUTC());
  }

  @Test
  @Order(2)
  void reportsKafkasStatus() {
    // The first request about a group makes Kafka create the topic of the group offsets.
    KafkaStatus status = await().until(probe::status, now -> now.status() == Health.State.UP);

    assertThat(status.why()).isNull();

    assertThat(status.brokers()).hasSize(1);
    assertThat(status.controller()).isNotNull();
    assertThat(status.topics())
        .extracting(KafkaStatus.Topic::name)
        .containsExactlyElementsOf(Topics.names());
    assertThat(status.lag()).isEqualTo(new KafkaStatus.GroupLag(Topics.WORKER_GROUP, 0, 0));
  }

  @Test
  @Order(OUTAGE)
  @Timeout(300)
  void staysResponsiveWithoutAnyBroker() throws Exception {
    try (TelemetrySender telemetry = new TelemetrySender(kafka.log(), meters)) {
      telemetry.sendMetric(MessagingIT.point("run-9", 1));
      telemetry.flush(SOON);
      kafka.box().stopService(KafkaTestBroker.BROKER);
      await().until(() -> kafka.box().status(KafkaTestBroker.BROKER).pid() == null);

      // Repeated, because the machine may have stalled during the first call.
      await().untilAsserted(MessagingWithoutBrokerIT::reportsTheOutage);
      // More than the queue holds. TelemetrySenderTest shows that the caller does not wait.
      telemetry.sendNow();
      for (int i = 2; i <= 50_001; i++) {
        telemetry.sendMetric(MessagingIT.point("run-9", i));
      }
    }
    assertThat(meters.counter(MetricNames.TELEMETRY_LOST, "topic", "trainyard.metrics").count())
        .isPositive();
  }

  private static void reportsTheOutage() {
    KafkaStatus status = probe.status();
    assertThatThrownBy(() -> probe.sendTestRecord())
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.KAFKA_UNAVAILABLE));

    assertThat(status.status()).isEqualTo(Health.State.DOWN);
    assertThat(status.why()).isNotBlank();
  }
}
