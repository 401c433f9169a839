package io.trainyard.localcluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProcessorTimeTest {
  @Test
  void readsTheTimesOfMacOs() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      Duration time = Duration.ofMillis(10L * random.nextInt(1 << (1 + i % 30)));
      String text =
          String.format(
              Locale.ROOT,
              "%3d:%02d.%02d%n",
              time.toMinutes(),
              time.toSecondsPart(),
              time.toMillisPart() / 10);

      assertThat(ProcessorTime.parse(text)).as(text).hasValue(time);
    }
    assertThat(ProcessorTime.parse("01:02:03")).hasValue(Duration.ofSeconds(3723));
    assertThat(ProcessorTime.parse("ps: no such process")).isEmpty();
  }

  @Test
  void psAgreesWithJavaAndKnowsNothingOfAProcessThatHasEnded() {
    assumeTrue(Files.isExecutable(Path.of("/bin/ps")), "needs ps");
    ProcessHandle own = ProcessHandle.current();
    Duration before = own.info().totalCpuDuration().orElseThrow();

    Duration told = ProcessorTime.fromPs(own.pid()).orElseThrow();

    // On Linux, ps has whole seconds.
    assertThat(told)
        .isBetween(
            before.minusSeconds(1), own.info().totalCpuDuration().orElseThrow().plusSeconds(1));
    assertThat(ProcessorTime.fromPs(Integer.MAX_VALUE)).isEmpty();
  }
}
