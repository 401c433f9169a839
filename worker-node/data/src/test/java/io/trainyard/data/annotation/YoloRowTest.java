package io.trainyard.data.annotation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YoloRowTest {
  @ParameterizedTest
  @CsvSource({"0.875, false", "87.5, false", "3, false", "1.57, true", "-0.3, true", "170.5, true"})
  void aFifthNumberIsRefusedOnlyIfItMustBeAnAngle(String fifth, boolean refused) {
    assertThat(new YoloRow(1, "0 0.5 0.5 0.2 0.2 " + fifth).fault().isPresent()).isEqualTo(refused);
  }
}
