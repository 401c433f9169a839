package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class ResourceUseTest {

  @Test
  void comparesTheSecondQuarterOfALifeWithTheLast() {
    List<ResourceSample> growing =
        IntStream.range(0, 8)
            .mapToObj(i -> new ResourceSample(i, new ResidentMemory(i * 70L, i * 20L, i * 10L), i))
            .toList();

    assertThat(ResourceUse.of("master", growing))
        .isEqualTo(
            new ResourceUse(
                "master",
                7,
                300,
                700,
                200,
                3,
                7,
                new EarlyAndLate(210, 490),
                new EarlyAndLate(60, 140),
                new EarlyAndLate(30, 70)));
  }

  @Test
  void takesASingleSampleTwice() {
    assertThat(
            ResourceUse.of("redis", List.of(new ResourceSample(1, new ResidentMemory(0, 4, 1), 2))))
        .isEqualTo(
            new ResourceUse(
                "redis",
                0,
                5,
                5,
                0,
                2,
                2,
                new EarlyAndLate(0, 0),
                new EarlyAndLate(4, 4),
                new EarlyAndLate(1, 1)));
  }

  @Test
  void tellsTheHeapFromOtherAnonymousMemoryAndFromMappedFiles() {
    String smaps =
        """
        e7000000-f7000000 rw-p 00000000 00:00 0
        Size:             262144 kB
        Rss:                 200 kB
        Anonymous:           200 kB
        7f10a0000000-7f10a2000000 rw-s 00000000 08:01 77 /data/commitlog/CommitLog-7-1.log
        Rss:                  30 kB
        Anonymous:             0 kB
        VmFlags: rd wr sh
        7f10b0000000-7f10b0100000 rw-p 00001000 08:01 78 /jdk/lib/libjvm.so
        Rss:                   9 kB
        Anonymous:             4 kB
        AnonHugePages:         0 kB
        ffffffffff600000-ffffffffff601000 --xp 00000000 00:00 0 [vsyscall]
        Rss:                   1 kB
        Anonymous:             1 kB
        """;

    assertThat(ResidentMemory.of(smaps.lines().toList()))
        .isEqualTo(new ResidentMemory(200 * 1024, 5 * 1024, 35 * 1024));
  }

  @Test
  void readsTheMemoryAndOpenFilesOfAProcess() {
    Assumptions.assumeTrue(Files.isReadable(Path.of("/proc/self/fd")), "/proc is available");

    assertThat(ResourceSample.of(ProcessHandle.current().pid(), 2))
        .hasValueSatisfying(sample -> {
          assertThat(sample.memory().otherAnonymous()).isGreaterThan(10_000_000);
          assertThat(sample.memory().mappedFiles()).isPositive();
          assertThat(sample.openFiles()).isGreaterThan(3);
        });
    assertThat(ResourceSample.of(Long.MAX_VALUE, 2)).isEmpty();
  }
}
