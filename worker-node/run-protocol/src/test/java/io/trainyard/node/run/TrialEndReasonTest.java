package io.trainyard.node.run;

import static io.trainyard.contract.score.ScoreMetric.ACCURACY;
import static io.trainyard.contract.score.ScoreMetric.LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.node.run.TrialEndReason.Worse;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TrialEndReasonTest {
  @Test
  void sentenceAndCodeRoundAShareToTheSameTenthOfAPercent() {
    for (int right = 0; right <= 2_000; right++) {
      double share = right / 2_000.0;
      String percent = String.format(Locale.ROOT, "%.1f", 100 * share);
      Worse worse = new Worse(ACCURACY.of(share), 3);

      assertThat(worse.sentence()).contains(": " + percent + " % after epoch 3 ");
      assertThat(worse.coded())
          .isEqualTo(CodedReason.of(ReasonCode.WORSE_TRIAL, Double.valueOf(percent), 3));
    }
  }

  @Test
  void aLossIsNoPercentage() {
    Worse worse = new Worse(LOSS.of(1.25), 3);

    assertThat(worse.sentence()).contains(": loss 1.2500 after epoch 3 ");
    assertThat(worse.coded())
        .isEqualTo(CodedReason.of(ReasonCode.STOPPED_BY_SEARCH, worse.sentence()));
  }
}
