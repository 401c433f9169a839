package io.trainyard.store.kafka;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.store.HealthCheck;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks Kafka, without which no run can change its state. */
public final class KafkaCheck {
  private static final String NAME = "kafka";
  private static final CodedReason DOWN = CodedReason.of(ReasonCode.KAFKA_DOWN);

  private KafkaCheck() {}

  public static HealthCheck of(Supplier<KafkaStatus> kafka) {
    return new HealthCheck(NAME, true, DOWN.sentence(), () -> check(kafka));
  }

  private static Health.Dependency check(Supplier<KafkaStatus> kafka) {
    long began = System.nanoTime();
    KafkaStatus status = kafka.get();
    double millis = (System.nanoTime() - began) / 1e6;
    Health.State state = status.status();
    CodedReason degraded = CodedReason.of(ReasonCode.KAFKA_DEGRADED, String.valueOf(status.why()));
    return switch (state) {
      case UP -> Health.Dependency.of(NAME, state, millis, null);
      case DEGRADED ->
          new Health.Dependency(
              NAME, state, millis, degraded.sentence(), problems(status, degraded));
      case DOWN ->
          new Health.Dependency(
              NAME, state, null, status.why() + ". " + DOWN.sentence(), List.of(DOWN));
    };
  }

  private static List<CodedReason> problems(KafkaStatus status, CodedReason inWords) {
    List<CodedReason> coded = status.codedReasons();
    return coded == null
        ? List.of(inWords)
        : Stream.concat(Stream.of(CodedReason.of(ReasonCode.KAFKA_RUNS_CONTINUE)), coded.stream())
            .toList();
  }
}
