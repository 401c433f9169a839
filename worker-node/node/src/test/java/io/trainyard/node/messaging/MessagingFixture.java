package io.trainyard.node.messaging;

import io.trainyard.store.kafka.KafkaTestBroker;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A real broker for each class of tests. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class MessagingFixture {
  static final Duration SOON = Duration.ofSeconds(20);
  @TempDir static Path home;
  static KafkaTestBroker kafka;
  static LogDiagnostics probe;

  @BeforeAll
  static void start() throws Exception {
    kafka = KafkaTestBroker.start(home);
    probe = new LogDiagnostics(kafka.log(), "node-1", Clock.systemUTC());
  }

  @AfterAll
  static void end() throws Exception {
    probe.close();
    kafka.close();
  }
}
