package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class FileSnapshotsTest extends ScriptWorkspaceFixture {
  private FileSnapshots snapshots() {
    return new FileSnapshots(workspace(), sink(), List.of(), FileSnapshots.MAX_FILES, said::add);
  }

  @Test
  void aSnapshotReplacesADeletedCheckpointOnlyOnceTheNextIsStored() throws Exception {
    FileSnapshots snapshots = snapshots();
    write("1.pt", ".env");
    snapshots.round();
    Files.delete(workspace().script().resolve("1.pt"));
    snapshots.round();
    write("2.pt");
    master.room = 0;
    snapshots.round();
    assertThat(master.files).containsOnlyKeys("1.pt");

    master.room = Long.MAX_VALUE;
    snapshots.round();

    assertThat(master.files).containsOnlyKeys("2.pt");
    assertThat(workspace().script().resolve("2.pt")).exists();
  }

  @Test
  void olderWeightsDoNotReplaceADeletedCheckpoint() throws Exception {
    FileSnapshots snapshots = snapshots();
    write("best.pt", "9.pt");
    snapshots.round();
    Files.delete(workspace().script().resolve("9.pt"));

    snapshots.round();

    assertThat(master.files).containsOnlyKeys("best.pt", "9.pt");
  }

  @Test
  void checkpointsDoNotPileUpBesideWeightsThatCannotBeStored() throws Exception {
    FileSnapshots snapshots = snapshots();
    master.room = 5;
    write("too-large.bin", "0.pt");
    for (int epoch = 1; epoch < 5; epoch++) {
      snapshots.round();
      Files.delete(workspace().script().resolve((epoch - 1) + ".pt"));
      write(epoch + ".pt");
    }

    snapshots.round();

    assertThat(master.files).containsOnlyKeys("3.pt", "4.pt");
  }

  @Test
  void onlyTheNewestCheckpointsStayInTheRunWhileTheScriptRuns() throws Exception {
    FileSnapshots snapshots = snapshots();
    write("first.pt");
    snapshots.round();

    writeMany("%d.pt", FileSnapshots.MAX_FILES);
    snapshots.round();

    assertThat(master.files).hasSize(FileSnapshots.MAX_FILES).doesNotContainKey("first.pt");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFileThatIsOpenForWritingWaits() throws Exception {
    write("open.pt", "closed.pt");
    var append = ProcessBuilder.Redirect.appendTo(workspace().script().resolve("open.pt").toFile());
    Process writer = new ProcessBuilder("cat").redirectOutput(append).start();
    try {
      snapshots().round();
    } finally {
      writer.destroy();
    }

    assertThat(master.files).containsOnlyKeys("closed.pt");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aLinkInThePlaceOfAFolderIsNotFollowed() throws Exception {
    write("out/model.pt");
    LiveFile file = new LiveFile(workspace().path(), "script/out/model.pt");
    assertThat(file.copyTo(home.resolve("copy"))).isTrue();

    Path folder = workspace().script().resolve("out");
    Files.createSymbolicLink(folder, Files.move(folder, home.resolve("elsewhere")));

    assertThat(file.copyTo(home.resolve("copy"))).isFalse();
  }

  @Test
  void whatAKillHasCutOffReplacesNoStoredFile() throws Exception {
    FileSnapshots snapshots = snapshots();
    Path folder = workspace().script();
    snapshots.during(() -> {
      write("last.pt", "step.txt", "old.pt", "checkpoint");
      snapshots.round();
      Files.delete(folder.resolve("old.pt"));
      Files.writeString(folder.resolve("last.pt"), "la");
      Files.writeString(folder.resolve("step.txt"), "");
      Files.writeString(folder.resolve("checkpoint"), "check");
      Files.write(folder.resolve("new.pt"), new byte[] {'P', 'K', 3, 4, 0});
      return new ScriptEnd(RunState.FAILED, null, 137);
    });

    finish();

    assertThat(master.files)
        .containsOnlyKeys("last.pt", "step.txt", "old.pt", "checkpoint")
        .allSatisfy((name, content) -> assertThat(content).isEqualTo(name));
    assertThat(Objects.requireNonNull(master.unsent).count()).isEqualTo(4);
  }

  @Test
  void aCutOffCheckpointWithANewNumberReplacesNone() throws Exception {
    FileSnapshots snapshots = snapshots();
    Path folder = workspace().script();
    snapshots.during(() -> {
      write("ckpt_5.safetensors", "checkpoint_5", "state.json");
      snapshots.round();
      Files.delete(folder.resolve("ckpt_5.safetensors"));
      Files.delete(folder.resolve("checkpoint_5"));
      Files.writeString(folder.resolve("ckpt_6.safetensors"), "ck");
      Files.writeString(folder.resolve("state.json"), "{}");
      return new ScriptEnd(RunState.FAILED, null, 137);
    });

    finish();

    assertThat(master.files)
        .containsOnlyKeys("ckpt_5.safetensors", "checkpoint_5", "state.json")
        .containsEntry("state.json", "{}");
  }

  @Test
  void smallNewFilesDoNotReplaceTheLargeOnesWhoseSuccessorsWait() throws Exception {
    FileSnapshots snapshots = snapshots();
    List<String> first = List.of("5-model.safetensors", "5-flax-checkpoint", "5.pth");
    write(first.toArray(String[]::new));
    snapshots.round();
    for (String name : first) {
      Files.delete(workspace().script().resolve(name));
    }
    master.room = 6;
    write("10-model.safetensors", "10-flax-checkpoint", "10.pth");

    snapshots.round();

    assertThat(master.files).containsOnlyKeys("5-model.safetensors", "5-flax-checkpoint", "10.pth");
  }

  @Test
  void theEndRemovesWhatTheScriptHasDeletedSinceTheLastSnapshot() throws Exception {
    FileSnapshots snapshots = snapshots();
    snapshots.during(() -> {
      write("1.pt");
      snapshots.round();
      Files.delete(workspace().script().resolve("1.pt"));
      write("2.pt");
      return DONE;
    });

    finish();

    assertThat(master.files).containsOnlyKeys("2.pt");
  }
}
