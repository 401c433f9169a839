package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts in the queue, from the command line to their results. */
@Tag("long")
class QueuedScriptIT extends QueuedScriptFixture {
  @Test
  void aScriptGetsItsFolderDataAndGpuAndReturnsItsOutputResultsAndExitCode() throws IOException {
    Files.writeString(folder.resolve(".env"), "KEY=secret");
    Files.writeString(folder.resolve("result.txt"), "mine");
    Files.writeString(
        Files.createDirectory(folder.resolve("photos")).resolve("one.txt"), "a photo\n");
    String script =
        "ls -A; cat photos/one.txt $TRAINYARD_DATA/one.txt; env | grep '^CUDA_V\\|^TRAINYARD'; echo theirs > result.txt; ln -s result.txt link; exit 3";

    ShellCommand.Result first = queue("--gpus", "2", "--data", "photos", "--", "sh", "-c", script);
    ShellCommand.Result again = here("retry", "last");

    assertThat(first.exitCode()).as(first.err()).isEqualTo(3);
    assertThat(first.err())
        .contains("Left out, as keys: .env", "Fetching the data", "readable files are: link");
    assertThat(first.out())
        .contains("a photo\na photo", "CUDA_VISIBLE_DEVICES=0,1")
        .doesNotContain("trainyard: ", ".env", "TRAINYARD_TOKEN", "TRAINYARD_HOME");
    assertThat(again.exitCode()).as(again.err()).isEqualTo(3);
    assertThat(again.out()).contains("a photo");
    assertThat(again.err()).doesNotContain("Fetching the data");
    assertThat(folder.resolve("result.txt")).hasContent("mine");
    RunView run = last();
    assertThat(folder.resolve("trainyard-results/" + run.runId() + "/result.txt"))
        .hasContent("theirs");
    assertThat(cluster.getJson("/api/v1/computers").at("/computers/0/scripts/gpus/1/name").asText())
        .isEqualTo("Fake Two");
  }

  @Test
  void aScriptGetsItsPersonsSecretsAlsoInARetryAndNobodySeesThem(@TempDir Path added)
      throws IOException {
    String script =
        "echo owner $FAKE_TOKEN; echo $MINE $1 | rev; cat $2/token >/dev/null || echo hidden; cat $3/note; echo $MINE $1 >&2; exit 3";
    String home = cluster.home().toString();
    Files.writeString(added.resolve("note"), "the owner's note\n");
    cluster.succeed("scripts", "allow", "host", "--yes", "--read", added.toString());

    ShellCommand.Result first =
        queue(
            "--env",
            "MINE=my-value",
            "sh",
            "-c",
            script,
            "--wandb-key",
            "my-key",
            home,
            "" + added);
    ShellCommand.Result again = here("retry", "last");

    assertThat(List.of(first, again))
        .allSatisfy(run -> {
          assertThat(run.out()).contains("owner\n", "yek-ym eulav-ym");
          assertThat(run.err()).contains("*** ***");
        });
    assertThat(first.out()).contains("the owner's note");
    assertThat(cluster.trainyard("scripts", "allow", "host", "--yes", "--read", home).err())
        .contains("keeps its keys");
    assertThat(first.out().contains("hidden")).isEqualTo(hasSandbox());
    String run = "/api/v1/runs/" + last().runId();
    assertThat(last().reason()).endsWith("after: *** ***");
    for (String path : List.of(run, run + "/logs", "/api/v1/runs", "/api/v1/events")) {
      assertThat(cluster.getJson(path).toString()).doesNotContain("my-value", "my-key");
    }
  }

  @Test
  void aMembersScriptWaitsForThePermissionAndEndsWithIt() throws IOException {
    TeamMember alice = host.invite("alice", Role.MEMBER);
    TeamMember bob = host.invite("bob", Role.MEMBER);
    ScriptRequest request = request(alice, "echo ${CUDA_VISIBLE_DEVICES}gpu; sleep 600");
    String run = alice.client().scripts().begin(request, "key").runId();
    await()
        .atMost(MINUTES)
        .until(() -> String.valueOf(find(run).reason()).contains("allows scripts of alice"));

    assertThatThrownBy(() -> bob.client().scripts().begin(request, "key"))
        .hasMessageContaining("is unknown");
    cluster.succeed("scripts", "allow", "alice", "--yes");
    awaitLine(run, "-1gpu");
    cluster.succeed("scripts", "deny", "alice");

    assertThat(awaitEnd(run).reason()).contains("no longer allows scripts of alice");
    assertThatThrownBy(() -> bob.client().runs().retry(run)).hasMessageContaining("only alice can");
    Path text = Files.writeString(folder.resolve("text"), "no archive");
    assertThatThrownBy(
            () -> bob.client().scripts().storeArchive("unsent", text, TransferProgress.NONE))
        .hasMessageContaining("must be a zip file");
    host.client().people().set("alice", new PersonRequest(null, 10L));
    assertThatThrownBy(() -> alice.client().scripts().begin(request, "more"))
        .hasMessageContaining("higher limit");
  }

  @Test
  void aCancelEndsTheGrandchildrenAndKeepsTheResults() throws IOException {
    String run = startWithGrandchild();
    ProcessHandle grandchild = grandchildOf(run);

    cluster.cancel(run);

    RunView ended = awaitEnd(run);
    assertThat(ended.state()).isEqualTo(RunState.CANCELLED);
    assertThat(Objects.requireNonNull(ended.script()).files())
        .extracting(ScriptFile::name)
        .containsExactly("saved");
    await().until(() -> !grandchild.isAlive());
  }

  @Test
  void aKilledWorkerFailsTheRunOnceAndLeavesNoProcess() throws IOException {
    String run = startWithGrandchild();
    ProcessHandle grandchild = grandchildOf(run);

    workers().forEach(ProcessHandle::destroyForcibly);

    RunView ended = awaitEnd(run);
    assertThat(ended.state()).isEqualTo(RunState.FAILED);
    assertThat(ended.reason()).contains("was lost while it ran the script");
    assertThat(ended.attempt()).isEqualTo(1);
    await().until(() -> !grandchild.isAlive());
    await().untilAsserted(() -> assertThat(filesOf(run)).containsExactly("saved"));
  }

  @Test
  void downNamesAScriptAndKeepsWhatItSavesThen() throws IOException {
    // The save takes longer than a cancel would allow.
    String run =
        begin(
            "trap 'sleep 5; echo 2 > last.pt; exit' TERM; echo 1 > first.pt; echo ready; sleep 600 & wait");
    awaitLine(run, "ready");

    ShellCommand.Result down = cluster.succeed("down");
    restart();

    assertThat(down.out()).contains("30 s to save", run);
    assertThat(find(run).reason()).contains("was shut down");
    assertThat(filesOf(run)).containsExactly("first.pt", "last.pt");
    assertThat(cluster.home().resolve("script-files").resolve(run)).doesNotExist();
  }

  @Test
  void aBackupWaitsForTheRunningScriptAndHoldsTheNextBack() throws Exception {
    String run = begin("echo ready; until [ -e go ]; do sleep 0.1; done");
    awaitLine(run, "ready");
    String zip = folder.resolve("backup.zip").toString();
    CompletableFuture<ShellCommand.Result> backup =
        CompletableFuture.supplyAsync(
            () -> cluster.trainyard("backup", zip), DaemonThreads.perTask("test"));
    ScriptWorkspaces workspaces = ScriptWorkspaces.of(cluster.home());
    await().until(() -> workspaces.obstacle().isPresent());
    String next = begin("true");
    await().until(() -> String.valueOf(find(next).reason()).contains("make a backup"));

    Files.createFile(workspaces.of(run).script().resolve("go"));

    assertThat(backup.get().exitCode()).as(backup.get().err()).isZero();
    restart();
    assertThat(backup.get().out()).contains("Waiting until these scripts have ended", run);
    assertThat(find(run).state()).isEqualTo(RunState.SUCCEEDED);
    assertThat(awaitEnd(next).state()).isEqualTo(RunState.SUCCEEDED);
  }

  @Test
  void theRunSaysWhereItsUnsentFilesAreAndTheOwnerCanDeleteThem() throws IOException {
    String run = begin("echo 1 > model.pt; echo KEY=1 > .env");
    awaitEnd(run);
    Path left = ScriptWorkspaces.of(cluster.home()).of(run).script();

    assertThat(filesOf(run)).containsExactly("model.pt");
    assertThat(here("files", run).err()).contains("One file", left + ": .env");
    await()
        .untilAsserted(
            () -> assertThat(here("scripts", "files").out()).containsPattern(run + ".*stays here"));
    assertThat(here("scripts", "delete", run).exitCode()).isNotZero();
    assertThat(left.resolve(".env")).hasContent("KEY=1");
    assertThat(here("scripts", "delete", run, "--yes").exitCode()).isZero();
    assertThat(left).doesNotExist();
  }

  @Test
  void anEnvironmentIsMadeOnceKeepsPinsAndHasOurClientWhateverNamesAnother() throws IOException {
    Files.writeString(folder.resolve("requirements.txt"), "trainyard==99\nhelper\nbase==1\n");
    Files.writeString(
        folder.resolve("train.py"),
        """
        import helper, trainyard
        with trainyard.init() as run:
            run.log({"loss": 0.5}, step=1)
        """);
    String freeze = "pip freeze >&2; echo build=$PIP_BUILD_CONSTRAINT >&2";

    // Without the owner's packages, those that the client needs are installed, too.
    ShellCommand.Result first = queue("--env", "PYTHONPATH=", "sh", "-c", freeze);
    ShellCommand.Result second = queue("--", "python", "train.py");

    assertThat(first.exitCode()).as(first.out() + first.err()).isZero();
    assertThat(first.err()).contains("Successfully installed base-1 helper-1\n");
    assertThat(first.err().lines()).contains("base==1", "httpx==0.27", "build=");
    assertThat(second.exitCode()).as(second.out() + second.err()).isZero();
    assertThat(first.out() + second.out()).isEmpty();
    assertThat(second.err()).doesNotContain("Making an environment");
    assertThat(Objects.requireNonNull(last().script()).summary().latest())
        .containsEntry("loss", 0.5);

    Files.writeString(folder.resolve("requirements.txt"), "greedy\n");
    ShellCommand.Result greedy = queue("--", "python", "train.py");

    assertThat(greedy.exitCode()).isEqualTo(1);
    assertThat(greedy.err()).contains("Installing requirements.txt has failed");
  }

  @Test
  void aResumedScriptStartsWithItsFilesAndTheEarlierAttemptIsFencedOff() {
    String script = "echo start at $(cat step) $1; echo $1 > step; exit 3";
    queue("--", "sh", "-c", script, "sh");
    String id = last().runId();

    here("resume", id, "--", "one");
    ShellCommand.Result third = here("resume", id, "--", "two");
    ShellCommand.Result back = here("resume", id, "--from-attempt", "2");

    assertThat(third.exitCode()).as(third.err()).isEqualTo(3);
    assertThat(List.of(third.out(), back.out())).containsOnly("start at one two\n");
    assertThat(last().attempt()).isEqualTo(4);
    assertThat(here("files", id, "step", "--attempt", "2").exitCode()).isZero();
    assertThat(folder.resolve("step")).hasContent("one");
    assertThat(cluster.post("/api/v1/runs/" + id + "/end", Map.of("state", "FAILED")).statusCode())
        .isEqualTo(409);
  }
}
