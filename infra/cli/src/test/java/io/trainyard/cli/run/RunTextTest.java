package io.trainyard.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.text.Style;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTextTest {
  @ParameterizedTest
  @CsvSource({
    "SUCCEEDED, has succeeded, SUCCEEDED",
    "SUCCEEDED, is done, SUCCEEDED",
    "CANCELLED, was cancelled, CANCELLED",
    "CANCELLED, was cancelled with its search, CANCELLED: was cancelled with its search",
    "RUNNING, runs on worker-1, RUNNING: runs on worker-1",
    "RUNNING, , RUNNING"
  })
  void addsTheReasonUnlessItRepeatsTheState(RunState state, @Nullable String reason, String text) {
    assertThat(RunText.state(state, reason, Style.PLAIN)).isEqualTo(text);
  }
}
