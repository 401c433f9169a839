package io.trainyard.desktop.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerConnectionTest {
  private static final List<String> BROKERS =
      List.of("localhost:9092", "127.0.0.1:9093", "[::1]:9094", "kafka.example:9092");

  @Test
  void loopbackBrokersAreUsedOnlyWithALocalMaster() {
    assertThat(BrokerConnection.reachable(BROKERS, URI.create("http://127.0.0.1:5000")))
        .isEqualTo(BROKERS);
    assertThat(BrokerConnection.reachable(BROKERS, URI.create("https://master.example")))
        .containsExactly("kafka.example:9092");
  }
}
