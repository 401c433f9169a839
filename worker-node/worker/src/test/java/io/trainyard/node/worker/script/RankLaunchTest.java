package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.system.script.ScriptSink;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RankLaunchTest {
  /** Answers the first end with an error. */
  private record Master(List<ScriptEnd> ends) implements ScriptSink {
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
        throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "Not now.");
      }
    }
  }

  @Test
  void aWithdrawalIsALossAndWaitsForAMasterThatIsBehind() {
    Master master = new Master(new CopyOnWriteArrayList<>());

    RankLaunch.withdraw(master, "It has no GPU.");

    await().until(() -> master.ends().size() == 2);
    assertThat(master.ends())
        .containsOnly(
            new ScriptEnd(RunState.FAILED, "It has no GPU.", RankReport.EXIT_CODE_OF_LOSS));
  }
}
