package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SoakRequestLogTest {
  private final SoakRequestLog requestLog = new SoakRequestLog();

  private static TrainyardException refusal(ErrorCode code) {
    return new TrainyardException(code, "reason");
  }

  @Test
  void refusalsDuringAnOutageAreExpected() {
    requestLog.accepted("a");
    requestLog.refused(refusal(ErrorCode.OUTCOME_UNKNOWN));
    requestLog.refused(refusal(ErrorCode.OUTCOME_UNKNOWN));
    requestLog.refused(refusal(ErrorCode.BUSY));

    assertThat(requestLog.accepted()).containsExactly("a");
    assertThat(requestLog.refused()).isEqualTo(Map.of("OUTCOME_UNKNOWN", 2, "BUSY", 1));
    assertThat(requestLog.unexpected()).isEmpty();
  }

  @Test
  void onlyARunThatTheSoakHasDeletedMayBeMissing() {
    requestLog.deleting("a");

    assertThat(requestLog.isExplainedByDeletion("a", refusal(ErrorCode.RUN_NOT_FOUND))).isTrue();
    assertThat(requestLog.isExplainedByDeletion("a", refusal(ErrorCode.INTERNAL))).isFalse();
    assertThat(requestLog.isExplainedByDeletion("b", refusal(ErrorCode.RUN_NOT_FOUND))).isFalse();
  }

  @Test
  void otherRefusedSubmissionsAreUnexpected() {
    requestLog.refused(refusal(ErrorCode.INTERNAL));

    assertThat(requestLog.unexpected())
        .containsExactly("A submission was refused: INTERNAL reason");
  }

  @Test
  void requestsForRunsThatHaveChangedMayBeRefused() {
    requestLog.requestAccepted("pause");
    requestLog.requestRefused("pause", refusal(ErrorCode.ILLEGAL_TRANSITION));
    requestLog.requestRefused("cancel", refusal(ErrorCode.RUN_NOT_FOUND));

    assertThat(requestLog.requests())
        .isEqualTo(Map.of("pause", 1, "pause refused", 1, "cancel refused", 1));
    assertThat(requestLog.unexpected())
        .containsExactly("The request to cancel a run was refused: RUN_NOT_FOUND reason");
  }
}
