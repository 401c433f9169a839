package io.trainyard.engine.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ValidationLossCurveTest {
  private static final double UNTRAINED = 2.3;

  @Test
  void aSteadyFallIsAGain() {
    assertThat(curve(1, 0.98, 0.96, 0.94).recentGain(UNTRAINED))
        .isCloseTo(0.02 / 0.96, within(1e-9));
  }

  @Test
  void aRecordInNoiseIsNoGain() {
    assertThat(curve(1, 0.96, 0.99, 0.94).recentGain(UNTRAINED)).isZero();
  }

  @Test
  void aFallThatHasSlowedDownIsNoGain() {
    assertThat(curve(2, 1.2, 0.96, 0.94).recentGain(UNTRAINED)).isZero();
  }

  @Test
  void onlyALossFarAboveTheLowestHasRisen() {
    assertThat(curve(1, 0.5, 0.6).hasRisen()).isFalse();
    assertThat(curve(1, 0.5, 0.7).hasRisen()).isTrue();
  }

  private static ValidationLossCurve curve(double... losses) {
    ValidationLossCurve curve = new ValidationLossCurve();
    for (int i = 0; i < losses.length; i++) {
      curve.add(i + 1, losses[i]);
    }
    return curve;
  }
}
