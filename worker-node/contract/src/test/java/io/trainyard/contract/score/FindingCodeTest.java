package io.trainyard.contract.score;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FindingCodeTest {
  @Test
  void errorsOfAnySizeKeepTheirDigits() {
    assertThat(FindingCode.OVERFITTING_NUMBERS.with(Remedy.addData(), 0.00042, 12_000.0).text())
        .contains("error is 0.00042 on the training items, but 12,000 on held-out items");
  }
}
