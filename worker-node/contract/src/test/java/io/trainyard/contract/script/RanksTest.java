package io.trainyard.contract.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RanksTest {
  @ParameterizedTest
  @CsvSource({
    "torchrun --nproc-per-node 2 train.py, true",
    "/opt/venv/bin/torchrun train.py, true",
    "python3 -m torch.distributed.launch train.py, true",
    "accelerate launch train.py, true",
    "python torchrun.py, false",
    "python train.py --launcher torchrun, false"
  })
  void launchersAreRecognised(String command, boolean launcher) {
    assertThat(RankOptions.hasLauncher(List.of(command.split(" ", -1)))).isEqualTo(launcher);
  }

  @Test
  void aResumeGivesAllRanksOneFolderWithTheCheckpointOfRankZero() {
    List<ScriptFile> stored =
        List.of(file(1, "last.pt"), file(2, "shards/2.pt"), file(0, "last.pt"));

    assertThat(RankPlace.asOneFolder(stored))
        .extracting(file -> file.name() + " of " + file.bytes())
        .containsExactly("last.pt of 0", "shards/2.pt of 2");
  }

  @Test
  void aCheckpointThatRankZeroHasNotStoredIsLeftOut() {
    List<ScriptFile> stored =
        List.of(
            file(0, "out/checkpoint-500/model.safetensors"),
            file(1, "out/checkpoint-500/rng_state_1.pth"),
            file(1, "out/checkpoint-600/rng_state_1.pth"),
            file(0, "out/rank0/state.pt"),
            file(1, "out/rank1/state.pt"));

    assertThat(RankPlace.asOneFolder(stored))
        .extracting(ScriptFile::name)
        .hasSize(4)
        .noneMatch(name -> name.contains("600"));
  }

  private static ScriptFile file(int rank, String name) {
    return new ScriptFile(RankPlace.fileName(rank, name), "0".repeat(64), rank, null);
  }
}
