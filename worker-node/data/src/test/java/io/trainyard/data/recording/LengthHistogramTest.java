package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LengthHistogramTest {
  private static LengthHistogram of(int... all) {
    LengthHistogram lengths = new LengthHistogram();
    IntStream.of(all).forEach(lengths::add);
    return lengths;
  }

  @Test
  void theUsualLengthGoesByTheSteps() {
    assertThat(of(1, 1, 1, 1, 50).usual()).isEqualTo(50);
    assertThat(of(10, 10, 20).usual()).isEqualTo(20);
    assertThat(of(10, 10, 10, 20).usual()).isEqualTo(10);
  }

  @Test
  void theCommonLengthIgnoresOutliers() {
    assertThat(of(10, 12, 15).common(100)).isEqualTo(15);
    assertThat(of(10, 10, 12, 90).common(100)).isEqualTo(24);
    assertThat(of(10, 15, 500).common(100)).isEqualTo(15);
    assertThat(of(500).common(100)).isZero();
  }
}
