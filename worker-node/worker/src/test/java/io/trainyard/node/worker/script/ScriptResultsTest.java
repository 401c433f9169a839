package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.UnsentFiles;
import io.trainyard.system.script.ScriptHost;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ScriptResultsTest extends ScriptWorkspaceFixture {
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
}
