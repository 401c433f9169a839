package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PeerRunTest {
  @Test
  void readsTheResultBelowOtherOutput() throws IOException {
    assertThat(
            PeerRun.read(
                "[W] a warning\n"
                    + "{\"version\":\"2.7.1\",\"threads\":2,\"imagesPerSecond\":17934.5,"
                    + "\"accuracy\":0.979}\n"))
        .isEqualTo(new PeerRun("2.7.1", 2, 17934.5, 0.979));
  }

  @Test
  void readsEveryResult() throws IOException {
    Random random = new Random(3);
    for (int i = 0; i < 200; i++) {
      PeerRun run =
          new PeerRun(
              "v" + i, 1 + random.nextInt(99), 1e6 * (1 - random.nextDouble()), random.nextFloat());

      assertThat(PeerRun.read("\n".repeat(i % 3) + Json.text(run))).isEqualTo(run);
    }
  }

  @Test
  void rejectsOutputWithoutAResult() {
    for (String output : new String[] {"", "Killed", "{}", "{\"threads\":0}", "{\"version\":"}) {
      assertThatThrownBy(() -> PeerRun.read(output)).as(output).isInstanceOf(IOException.class);
    }
  }
}
