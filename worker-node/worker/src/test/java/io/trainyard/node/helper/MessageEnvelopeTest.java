package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.store.cache.CheckedExchange;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageEnvelopeTest {
  private final InMemoryExchange redis = new InMemoryExchange();
  private final WorkerExchange exchange = new CheckedExchange(redis);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 500_000, 500_001, 1_700_000})
  void arrivesWholeAndLeavesNothingBehind(int length) {
    byte[] payload = send(length);

    MessageEnvelope arrived = receive().orElseThrow();

    assertThat(arrived.message()).isEqualTo(new HelperMessage.UnloadDataset());
    assertThat(arrived.payload()).isEqualTo(payload);
    assertThat(redis.values).isEmpty();
  }

  @Test
  void noFlippedBitGetsThrough() {
    send(30);
    byte[] packet = redis.pop("list", Duration.ZERO).orElseThrow();
    for (int i = 0; i < packet.length; i++) {
      byte[] damaged = packet.clone();
      damaged[i] = (byte) (damaged[i] ^ (1 << (i % 8)));
      redis.push("list", damaged);

      assertThat(receive()).isEmpty();
    }
  }

  @Test
  void aDamagedPieceDropsTheWholePayload() {
    send(600_000);
    redis.values.values().forEach(piece -> piece[9]++);

    assertThat(receive().orElseThrow().payload()).isEmpty();
  }

  private byte[] send(int length) {
    byte[] payload = new byte[length];
    new Random(length).nextBytes(payload);
    new MessageEnvelope(new HelperMessage.UnloadDataset(), payload).send(exchange, "list");
    return payload;
  }

  private Optional<MessageEnvelope> receive() {
    return MessageEnvelope.receive(exchange, "list", Duration.ZERO);
  }
}
