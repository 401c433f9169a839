package io.trainyard.store.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaCheckTest {
  private static final CodedReason FEW = CodedReason.of(ReasonCode.KAFKA_REPLICAS_MISSING, 3);

  @Test
  void tellsTheProblemsInWordsAndAsCodes() throws Exception {
    KafkaStatus status =
        new KafkaStatus(
            Health.State.DEGRADED,
            List.of(),
            1,
            List.of(),
            3,
            null,
            "3 partitions have too few replicas",
            List.of(FEW));

    Health.Dependency kafka = KafkaCheck.of(() -> status).probe().call();

    assertThat(kafka.why()).isEqualTo("Runs continue; 3 partitions have too few replicas.");
    assertThat(kafka.codedReasons())
        .containsExactly(CodedReason.of(ReasonCode.KAFKA_RUNS_CONTINUE), FEW);
  }
}
