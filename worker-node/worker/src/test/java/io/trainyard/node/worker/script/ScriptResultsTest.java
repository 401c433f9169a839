package io.trainyard.node.worker.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.UnsentFiles;
import io.trainyard.system.script.ScriptHost;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ScriptResultsTest {
  private static final ScriptEnd DONE = new ScriptEnd(RunState.SUCCEEDED, null, 0);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Master master = new Master();
  private final List<String> said = new ArrayList<>();
  @TempDir private Path home;
  private long changedAt;

  /** A run with room for so many bytes. */
  private static final class Master implements ScriptSink {
    final Map<String, String> files = new ConcurrentHashMap<>();
    volatile long room = Long.MAX_VALUE;
    volatile boolean away;
    volatile @Nullable UnsentFiles unsent;

    @Override
    public ScriptReceipt report(ScriptReport report) {
      answer();
      unsent = report.unsent() == null ? unsent : report.unsent();
      return new ScriptReceipt(Long.MAX_VALUE, RunState.RUNNING, List.of(), List.of());
    }

    @Override
    public void storeFile(String name, Path content) {
      answer();
      if (content.toFile().length() > room) {
        throw new TrainyardException(ErrorCode.INSUFFICIENT_STORAGE, "The storage is full.");
      }
      files.put(name, org.assertj.core.util.Files.contentOf(content.toFile(), UTF_8));
    }

    @Override
    public void removeFile(String name) {
      files.remove(name);
    }

    @Override
    public void end(ScriptEnd end) {
      answer();
    }

    private void answer() {
      if (away) {
        throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No answer.");
      }
    }
  }

  private ScriptWorkspace workspace() {
    return ScriptWorkspaces.of(home).of("run");
  }

  private ResultSink sink() {
    return new ResultSink(master, workspace(), "laptop");
  }

  @BeforeEach
  void prepareTheFolder() throws Exception {
    workspace().occupy("name").close();
    write("train.py", "changed.txt", "data/sent.csv");
    new WrittenFiles(workspace()).noteOriginals();
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Path file = workspace().script().resolve(name).normalize();
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.setLastModifiedTime(
          Files.writeString(file, name), FileTime.from(++changedAt, TimeUnit.SECONDS));
    }
  }

  private void writeMany(String pattern, int count) throws IOException {
    write(IntStream.range(0, count).mapToObj(pattern::formatted).toArray(String[]::new));
  }

  private void finish() throws Exception {
    try (ScriptHost host = ScriptHost.open(workspace().spool(), sink())) {
      sink().collectResults(said::add).forEach(host::keep);
      assertThat(host.finish(DONE, master.away ? Duration.ZERO : PATIENCE)).isEqualTo(!master.away);
    }
    sink().release();
  }

  @Test
  void aWorkspaceGoesOnceItsRunHasAllThatTheScriptHasWritten() throws Exception {
    write("changed.txt", "data/added.csv", "__pycache__/notes.txt", "__pycache__/train.pyc");

    finish();

    assertThat(master.files)
        .containsOnlyKeys("changed.txt", "data/added.csv", "__pycache__/notes.txt");
    assertThat(master.unsent).isNull();
    assertThat(workspace().path()).doesNotExist();
  }

  @Test
  void noKindOfFileCrowdsOutTheOthersAndTheRestStays() throws Exception {
    write("out/deep/down/model", "final.pt", "metrics.csv");
    writeMany("out/sample%d.png", 240);
    writeMany("steps/%d.ckpt", 240);
    writeMany("data/photos/%d.jpg", 240);
    writeMany(".venv/lib/%d.pth", 240);
    write(".venv/pyvenv.cfg");

    finish();

    assertThat(master.files)
        .hasSize(ScriptLimits.MAX_FILES)
        .containsKeys(
            "out/deep/down/model",
            "final.pt",
            "metrics.csv",
            "steps/239.ckpt",
            "out/sample239.png");
    assertThat(master.files.keySet())
        .noneMatch(name -> name.startsWith("data/") || name.startsWith(".venv/"));
    assertThat(Objects.requireNonNull(master.unsent).count())
        .isEqualTo(964 - ScriptLimits.MAX_FILES);
    assertThat(workspace().script().resolve("steps/0.ckpt")).hasContent("steps/0.ckpt");
    assertThat(workspace().script().resolve("final.pt")).doesNotExist();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has neither such names nor links")
  void keysLinksAndWhatNoRunCanHaveStay() throws Exception {
    write(
        ".env",
        "hf/token",
        "ty/auth-header",
        "ty/cluster.json",
        ".ssh/config",
        "at 12:30.pt",
        "../tmp/model.pt");
    Files.createSymbolicLink(
        workspace().script().resolve("link"), Files.writeString(home.resolve("token"), "secret"));

    finish();

    assertThat(master.files).isEmpty();
    assertThat(Objects.requireNonNull(master.unsent).names())
        .containsExactlyInAnyOrder(
            "hf/token",
            "ty/auth-header",
            "ty/cluster.json",
            ".env",
            ".ssh/config",
            "at 12:30.pt",
            "../tmp/model.pt",
            "link");
    assertThat(said).contains("Not sent back, because keys never are: .env, .ssh/config, hf/token");
    assertThat(workspace().script().resolve("at 12:30.pt")).exists();
  }

  @Test
  void whatAFullStorageRefusesStaysAlsoIfOnlyTheSpoolHadIt() throws Exception {
    master.room = 5;
    write("a.txt", "model.pt");
    try (ScriptHost host = ScriptHost.open(workspace().spool(), sink())) {
      host.keep("best.pt", Files.writeString(workspace().spool().resolve("1.content"), "the best"));
      sink().collectResults(said::add).forEach(host::keep);
      assertThat(host.finish(DONE, PATIENCE)).isTrue();
    }
    sink().release();

    assertThat(master.files).containsOnlyKeys("a.txt");
    assertThat(master.unsent)
        .extracting(UnsentFiles::computer, UnsentFiles::folder, UnsentFiles::count)
        .containsExactly("laptop", workspace().script().toString(), 2L);
    assertThat(workspace().script().resolve("model.pt")).hasContent("model.pt");
    assertThat(
            workspace()
                .path()
                .resolve("saved/" + Integer.toHexString("best.pt".hashCode()) + "-best.pt"))
        .hasContent("the best");
  }

  @Test
  void whatAScriptSavesItselfLeavesRoomForItsResults() throws Exception {
    write("model.pt");
    try (ScriptHost host = ScriptHost.open(workspace().spool(), sink())) {
      for (int i = 0; i < ScriptLimits.MAX_FILES; i++) {
        host.keep(
            i + ".png",
            Files.writeString(workspace().spool().resolve(i + ".content"), "a picture"));
      }
      sink().collectResults(said::add).forEach(host::keep);
      assertThat(host.finish(DONE, PATIENCE)).isTrue();
    }

    assertThat(master.files).hasSize(151).containsKey("model.pt");
    assertThat(Objects.requireNonNull(master.unsent).count()).isEqualTo(50);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the script is for sh")
  void aScriptThatHasOutlivedItsWorkerEndsBeforeItsFilesAreSent() throws Exception {
    Process script =
        new ProcessBuilder(
                "sh",
                "-c",
                "trap 'printf saved > model.pt; exit' TERM; echo; tail -f /dev/null & wait")
            .directory(workspace().script().toFile())
            .start();
    assertThat(script.getInputStream().read()).isEqualTo('\n');
    Files.write(
        Files.createDirectories(workspace().spool()).resolve("processes"),
        List.of(
            "TRAINYARD_RUN_URL=" + UUID.randomUUID(),
            script.pid() + " " + script.info().startInstant().orElseThrow()));

    assertThat(ScriptHost.deliver(workspace().spool(), sink(), PATIENCE)).isTrue();

    assertThat(master.files).containsEntry("model.pt", "saved");
  }

  @Test
  void aLaterWorkerSendsWhatTheMasterHasMissed() throws Exception {
    write("model.pt", "log.txt");
    master.away = true;
    finish();
    master.away = false;

    assertThat(workspace().isPending()).isTrue();
    assertThat(ScriptHost.deliver(workspace().spool(), sink(), PATIENCE)).isTrue();
    sink().release();

    assertThat(master.files).isEqualTo(Map.of("model.pt", "model.pt", "log.txt", "log.txt"));
    assertThat(workspace().path()).doesNotExist();
  }

  @Test
  void aDamagedListOfTheOriginalsLosesNothing() throws Exception {
    write("model.pt");
    Files.writeString(workspace().state().resolve("originals.json"), "");

    finish();

    assertThat(master.files).containsKey("model.pt");
  }

  private FileSnapshots snapshots() {
    return new FileSnapshots(workspace(), sink(), List.of(), said::add);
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
