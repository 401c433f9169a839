package io.trainyard.contract.internal.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import org.junit.jupiter.api.Test;

class ExitReasonTest {
  private final ExitReason exit = new ExitReason();

  @Test
  void theReasonIsTheExceptionOfTheRankAndNotWhatFollowsIt() {
    """
    [rank0]: Traceback (most recent call last):
    [rank0]:   File "train.py", line 3, in <module>
    [rank0]:     1 / 0
    [rank0]: ZeroDivisionError: division by zero
    Exception ignored in: <function tqdm.__del__>
    Traceback (most recent call last):
      File "std.py", line 1, in __del__
    TypeError: cannot unpack
    Traceback (most recent call last):
      File "torchrun", line 8, in <module>
    torch.distributed.elastic.multiprocessing.errors.ChildFailedError:
    ======
    """
        .lines()
        .forEach(exit::errorLine);

    assertThat(exit.of(1).reason()).isEqualTo("ZeroDivisionError: division by zero");
    assertThat(exit.of(137).reason()).contains("killed");
    assertThat(exit.of(130).state()).isEqualTo(RunState.CANCELLED);
    assertThat(exit.of(0)).isEqualTo(new ScriptEnd(RunState.SUCCEEDED, null, 0));
  }

  @Test
  void whatTheScriptHasToldComesFirst() {
    exit.errorLine("a warning");
    exit.told(new ScriptEnd(RunState.FAILED, "ValueError: no data", null));

    assertThat(exit.of(2)).isEqualTo(new ScriptEnd(RunState.FAILED, "ValueError: no data", 2));
  }
}
