package io.trainyard.desktop.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.desktop.live.RunDataReader.Location;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;

class KafkaRunDataReaderTest {
  private static final Location LOCATION =
      new Location(
          List.of("127.0.0.1:9092", "127.0.0.1:9093"),
          Map.of(),
          "run",
          new StreamPosition(0, 0),
          new StreamPosition(0, 0));

  @Test
  void checksEachBroker() {
    List<URI> checked = new ArrayList<>();
    KafkaRunDataReader.open(LOCATION, checked::add).close();
    assertThat(checked).extracting(URI::getPort).containsExactly(9092, 9093);
  }

  /** The feed then uses the master's stream, as if no broker answered. */
  @Test
  void aBrokerOfAnotherUserCountsAsUnreachable() {
    Consumer<URI> refusal =
        broker -> {
          throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "taken");
        };
    assertThatThrownBy(() -> KafkaRunDataReader.open(LOCATION, refusal))
        .isInstanceOf(KafkaException.class)
        .hasMessage("taken");
  }
}
