package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExitReasonTest {
  private static final String LOST_PEER =
      "RuntimeError: [third_party/gloo/gloo/transport/tcp/pair.cc:547] Connection closed by peer";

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

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {LOST_PEER, "The script was stopped by SIGTERM."})
  void theReasonIsTheErrorOfTheRankThatFailedAndNotThatOfThoseWhoLostIt(@Nullable String told) {
    """
      File "data.py", line 3, in load
    OSError: caught and printed long ago
    [rank0]:   File "train.py", line 7, in <module>
    [rank1]:   File "train.py", line 9, in <module>
    [rank2]:   File "train.py", line 7, in <module>
    [rank0]: %1$s
    [rank1]: ValueError: bad batch on rank 1
    [rank2]: %1$s
    """
        .formatted(LOST_PEER)
        .lines()
        .forEach(exit::errorLine);
    if (told != null) {
      exit.told(new ScriptEnd(RunState.FAILED, told, null));
    }

    assertThat(exit.of(1))
        .isEqualTo(new ScriptEnd(RunState.FAILED, "ValueError: bad batch on rank 1", 1));
  }

  @Test
  void aLostConnectionIsTheReasonOnlyIfNoRankWasKilled() {
    exit.errorLine("[rank0]:   File \"train.py\", line 7, in <module>");
    exit.errorLine("[rank0]: " + LOST_PEER);
    assertThat(exit.of(1).reason()).isEqualTo(LOST_PEER);

    exit.errorLine(
        "E0105 api.py:1002] failed (exitcode: -9) local_rank: 1 (pid: 7) of binary: python");

    assertThat(exit.of(1).reason()).isEqualTo("Local rank 1 was ended by signal 9.");
  }

  @Test
  void whatTheScriptHasToldComesFirst() {
    exit.errorLine("a warning");
    exit.told(new ScriptEnd(RunState.FAILED, "ValueError: no data", null));

    assertThat(exit.of(2)).isEqualTo(new ScriptEnd(RunState.FAILED, "ValueError: no data", 2));
  }
}
