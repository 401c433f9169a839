package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunError;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureReasonTest {
  @Test
  void carriesTheLossAndTheIterationOfADivergedRun() {
    assertThat(
            FailureReason.diverged(Double.NaN, 1_234, Optional.empty(), "lower the rate.")
                .codedReason())
        .isEqualTo(CodedReason.of(ReasonCode.DIVERGED, "NaN", 1_234L));
    assertThat(
            FailureReason.diverged(Double.NEGATIVE_INFINITY, 9, Optional.of(5L), "lower the rate.")
                .codedReason())
        .isEqualTo(CodedReason.of(ReasonCode.DIVERGED, "-Infinity", 9L, 5L));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {EndReasons.PROCESS_ENDED, EndReasons.NO_HEARTBEATS, EndReasons.WORKER_RESTARTED})
  void tellsThatWorkersWereLost(String last) {
    assertThat(FailureReason.noProgress(5, last, "it is gone").codedReason())
        .isEqualTo(CodedReason.of(ReasonCode.WORKERS_LOST, 5));
  }

  @Test
  void keepsAnotherLastReason() {
    assertThat(FailureReason.noProgress(5, "IO", "one line\nand another").codedReason())
        .isEqualTo(CodedReason.of(ReasonCode.NO_PROGRESS, 5, "one line\nand another"));
  }

  @Test
  void hasNoCodeForOtherSentences() {
    assertThat(FailureReason.coded(RunError.of(EndReasons.DIVERGED, "It did."))).isNull();
    assertThat(FailureReason.coded(RunError.of(EndReasons.CORRUPT_DATASET, "It is."))).isNull();
  }
}
