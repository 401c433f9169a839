package io.trainyard.store.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaStatusQueryTest {
  @ParameterizedTest
  @CsvSource({
    "3, 2, 3, DEGRADED, 2 of 3 brokers answered",
    "2, 2, 3, DEGRADED, 2 of 3 brokers answered",
    "1, 1, 1, DEGRADED, 1 of 1 brokers answered",
    "3, 1, 1, DOWN, only 1 of 3 brokers answered",
    "1, 1, 3, DOWN, only 1 of 3 brokers answered",
    "4, 2, 4, DOWN, only 2 of 4 brokers answered"
  })
  void aLateControllerMeansDownOnlyIfMostBrokersAreSilent(
      int listed, int answered, int known, Health.State state, String words) {
    List<KafkaStatus.Broker> brokers =
        IntStream.range(0, listed).mapToObj(id -> new KafkaStatus.Broker(id, "host:1")).toList();

    KafkaStatus status = KafkaStatusQuery.withoutController(brokers, answered, known);

    assertThat(status.status()).isEqualTo(state);
    assertThat(status.why()).startsWith(words);
  }
}
