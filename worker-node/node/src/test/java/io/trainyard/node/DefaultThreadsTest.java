package io.trainyard.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultThreadsTest {
  @ParameterizedTest
  @CsvSource({"16, 8, 16", "64, 3, 16", "8, 1, 2", "1, 1, 1"})
  void usesAllCoresForWhichThereIsMemory(int cores, long gibibytes, int threads) {
    assertThat(DefaultThreads.of(cores, gibibytes << 30)).isEqualTo(threads);
  }
}
