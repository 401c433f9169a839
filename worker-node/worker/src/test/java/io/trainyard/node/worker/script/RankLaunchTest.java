package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.system.script.ScriptSink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RankLaunchTest {
  /** Answers the first end with an error. */
  private record Master(ErrorCode first, List<ScriptEnd> ends) implements ScriptSink {
    @Override
    public ScriptReceipt report(ScriptReport report) {
      throw new AssertionError(report);
    }

    @Override
    public void storeFile(String name, Path content) {
      throw new AssertionError(name);
    }

    @Override
    public void end(ScriptEnd end) {
      ends.add(end);
      if (ends.size() == 1) {
        throw new TrainyardException(first, "Not now.");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"MASTER_UNAVAILABLE, 2", "ILLEGAL_TRANSITION, 1"})
  void aWithdrawalIsALossAndWaitsOnlyForAMasterThatIsBehind(ErrorCode first, int calls) {
    Master master = new Master(first, new ArrayList<>());

    RankLaunch.withdraw(master, "It has no GPU.");

    assertThat(master.ends())
        .hasSize(calls)
        .containsOnly(
            new ScriptEnd(RunState.FAILED, "It has no GPU.", RankReport.EXIT_CODE_OF_LOSS));
  }
}
