package io.trainyard.node.helper;

import java.util.List;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.train.Round;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HelperPacketTest {
  @Test
  void returnsMessagesAndArraysUnchanged() {
    Random random = new Random(7);
    for (int i = 0; i < 50; i++) {
      HelperMessage message =
          random.nextBoolean()
              ? new HelperMessage.Learn(
                  i, new Round(1, i, 2, List.of(random.nextDouble(), random.nextDouble())), 1, 3 * i)
              : new HelperMessage.Available("worker-" + i, random.nextBoolean());
      float[] first = floats(random);
      float[] second = floats(random);

      HelperPacket decoded = HelperPacket.decode(new HelperPacket(message, first, second).encode());

      assertThat(decoded.message()).isEqualTo(message);
      assertThat(decoded.arrays()).isDeepEqualTo(new float[][] {first, second});
    }
  }

  @Test
  void carriesTheLosses() {
    HelperMessage.Learned learned =
        new HelperMessage.Learned("worker-2", 5, 1, new double[] {0.25});

    HelperPacket decoded = HelperPacket.decode(new HelperPacket(learned).encode());

    assertThat(decoded.arrays()).isEmpty();
    assertThat(((HelperMessage.Learned) decoded.message()).losses()).containsExactly(0.25);
  }

  private static float[] floats(Random random) {
    float[] numbers = new float[random.nextInt(2_000)];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = (float) random.nextGaussian();
    }
    return numbers;
  }
}
