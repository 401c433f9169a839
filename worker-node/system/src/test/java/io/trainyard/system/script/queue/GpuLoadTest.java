package io.trainyard.system.script.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class GpuLoadTest {
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the stand-in is for sh")
  void theScriptsGpusAreMeasuredAgainAfterAFailure(@TempDir Path bin) throws Exception {
    Path smi =
        Files.writeString(
            bin.resolve("nvidia-smi"),
            """
            #!/bin/sh
            [ -e "$0.asked" ] || { : >"$0.asked"; exit 15; }
            printf '0, 99, 20000\\n1, [N/A], 1000\\n2, 37, [Not Supported]\\n'
            """);
    assertThat(smi.toFile().setExecutable(true)).isTrue();
    CompletableFuture<Map<String, Double>> values = new CompletableFuture<>();
    CompletableFuture<String> notice = new CompletableFuture<>();

    try (GpuLoad load = new GpuLoad(values::complete, notice::complete)) {
      load.start(Map.of("PATH", bin.toString()), () -> List.of("2", "1"), Duration.ofMillis(1));

      assertThat(values.get(30, TimeUnit.SECONDS))
          .isEqualTo(Map.of("auto/gpu0/use", 37.0, "auto/gpu1/memory", 1049.0));
      assertThat(notice.get()).contains("exit code 15");
    }
  }

  @Test
  void anyAnswerGivesOnlyNumbersOfTheScriptsGpu() {
    Random random = new Random(1);
    List<String> parts =
        List.of("0", "0, ", "1, ", "99999999999", "[N/A]", "-", ",", "\r\n", "NaN");
    for (int i = 0; i < 2_000; i++) {
      String csv =
          random.ints(8, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

      assertThat(GpuLoad.parse(csv, List.of("0")))
          .allSatisfy((name, value) -> {
            assertThat(name).startsWith("auto/gpu0/");
            assertThat(value).isBetween(0.0, 2e9);
          });
    }
  }
}
