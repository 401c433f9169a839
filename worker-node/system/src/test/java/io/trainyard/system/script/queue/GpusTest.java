package io.trainyard.system.script.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ScriptOffer.Gpu;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GpusTest {
  private static final String LIST =
      "0, GPU-a, NVIDIA A100, 40960\r\nWARNING: infoROM is corrupted\n1, GPU-b, Orin, small, [N/A]\n";

  @Test
  void readsTheCardsAndSkipsOtherLines() {
    assertThat(Gpus.parse(LIST, null))
        .containsExactly(new Gpu("0", "NVIDIA A100", 40L << 30), new Gpu("1", "Orin, small", 0));
  }

  @Test
  void theOwnerCanKeepCardsBack() {
    assertThat(Gpus.parse(LIST, "1")).extracting(Gpu::id).containsExactly("1");
    assertThat(Gpus.parse(LIST, "GPU-a")).extracting(Gpu::id).containsExactly("0");
    assertThat(Gpus.parse(LIST, "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "GPU-89, 0",
    "GPU-8, ''",
    "'1,0', 1 0",
    "'1,-1,0', 1",
    "'0,0', 0",
    "MIG-5c/1/0, MIG-5c/1/0"
  })
  void theVariableIsReadAsCudaReadsIt(String visible, String ids) {
    String list = "0, GPU-8932f937, A100, 1\n1, GPU-8c1d, A100, 1";

    assertThat(String.join(" ", Gpus.parse(list, visible).stream().map(Gpu::id).toList()))
        .isEqualTo(ids);
  }

  @Test
  void aDamagedListGivesOnlyNumberedCards() {
    Random random = new Random(1);
    for (int i = 0; i < 1000; i++) {
      char[] damaged = LIST.toCharArray();
      damaged[random.nextInt(damaged.length)] = (char) random.nextInt(128);
      assertThat(Gpus.parse(new String(damaged), null))
          .allMatch(gpu -> gpu.id().matches("\\d+") && gpu.memoryBytes() >= 0);
    }
  }
}
