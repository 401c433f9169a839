package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.system.script.ScriptHost;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.Bubblewrap;
import io.trainyard.system.script.queue.ScriptPermission.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the scripts are for sh")
@Timeout(60)
@SuppressWarnings("NullAway.Init")
class EnclosureTest {
  private final Map<String, String> owner = new HashMap<>(Map.of("PATH", "/usr/bin:/bin"));
  private final Map<String, String> given = new HashMap<>();
  @TempDir Path home;
  private Path folder;
  private ScriptHost host;

  @BeforeEach
  void open() throws IOException {
    home = home.toRealPath();
    owner.put("HOME", home.toString());
    folder = Files.createDirectories(home.resolve("work/script"));
    host = ScriptHost.open(home.resolve("work/spool"), ScriptSink.DISCARDING);
  }

  @AfterEach
  void close() {
    host.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aScriptGetsItsPersonsVariablesAndOnlyTheOwnersSettingsForTheNetwork(boolean sandboxed)
      throws Exception {
    owner.putAll(Map.of("FAKE_TOKEN", "abc", "http_proxy", "http://proxy", "PIP_USER", "1"));
    given.put("MINE", "a 'b' $c");

    String variables = output(enclosure(sandboxed ? sandbox() : null, "alice"), "env");

    assertThat(variables.lines())
        .contains(
            "MINE=a 'b' $c",
            "http_proxy=http://proxy",
            "no_proxy=127.0.0.1",
            "HOME=" + home.resolve("work/home"));
    assertThat(variables).doesNotContain("FAKE_TOKEN", "PIP_USER", "TRAINYARD_HELD");
  }

  @Test
  void itSeesNothingOfTheOwnerButAddedFolders() throws Exception {
    Files.writeString(home.resolve("token"), "key");
    Path read = Files.createDirectory(home.resolve("read"));
    Path write = Files.createDirectory(home.resolve("write"));
    Files.writeString(read.resolve("a"), "data\n");
    owner.put("LD_LIBRARY_PATH", home.toString());
    Sandbox sandbox = sandbox();
    sandbox.show(new Folder("alice", false, home.resolve("alias"), read));
    sandbox.show(new Folder("alice", true, write, write));

    String seen =
        output(
            enclosure(sandbox, "alice"),
            """
            cd %s; cat alias/a; for f in token work/spool cache /etc/shadow /proc/%d; do test -e $f && echo $f; done
            for f in read/b write/b /b /usr/b /dev/b /dev/shm/b /tmp/b ~/b; do (: >$f) 2>/dev/null && basename $(dirname $f); done
            """
                .formatted(home, ProcessHandle.current().pid()));

    assertThat(seen.lines()).containsExactly("data", "write", "shm", "tmp", "home");
    assertThat(List.of("write/b", "work/tmp/b", "work/home/b"))
        .allMatch(file -> Files.exists(home.resolve(file)));
  }

  @Test
  void anAddedFolderThatHasBecomeALinkIsRefused() throws Exception {
    Path link = Files.createSymbolicLink(home.resolve("data"), folder);
    Sandbox sandbox = sandbox();

    assertThatThrownBy(() -> sandbox.show(new Folder("alice", false, link, link)))
        .hasMessageContaining("has become a link");
  }

  @Test
  void variablesReachNeitherTheSandboxProgramNorItsArguments() {
    ProcessBuilder process = new ProcessBuilder("python");
    process.environment().clear();
    process.environment().put("LD_PRELOAD", "mine.so");

    new Bubblewrap(Path.of("bwrap")).around(process, List.of());

    assertThat(process.environment()).doesNotContainKey("LD_PRELOAD");
    assertThat(process.command()).noneMatch(word -> word.contains("mine.so"));
  }

  @Test
  void downloadsStayForTheirPersonAlone() throws Exception {
    output(enclosure(sandbox(), "alice"), "echo weights > ~/.cache/model");

    assertThat(output(enclosure(sandbox(), "bob"), "ls ~/.cache")).isEmpty();
    assertThat(output(enclosure(sandbox(), "alice"), "cat ~/.cache/model")).isEqualTo("weights\n");
  }

  @Test
  void pipsFilesBecomeVariablesAndWhatTheyNameIsVisible() throws Exception {
    Path certificate = Files.writeString(home.resolve("ca.pem"), "trusted\n");
    Files.writeString(
        Files.createDirectories(home.resolve(".config/pip")).resolve("pip.conf"),
        "[global]\ncert = ~/ca.pem\nindex-url = https://a\nproxy = a\n[install]\nuser = true");
    owner.put("PIP_PROXY", "b");
    Enclosure enclosure = enclosure(sandbox(), "alice");
    assumeTrue(enclosure.python().isPresent(), "The system has no Python.");

    assertThat(output(enclosure, "echo $PIP_INDEX_URL $PIP_PROXY $PIP_USER; cat " + certificate))
        .isEqualTo("https://a b\ntrusted\n");
  }

  @Test
  void aStopReachesTheScriptWhichSavesAndGivesItsExitCode() throws Exception {
    Enclosure enclosure = enclosure(sandbox(), "alice");
    String script = "trap 'sleep 0.3; echo; : >saved; exit 7' TERM; sleep 600 & : >ready; wait";
    FutureTask<ScriptEnd> end = new FutureTask<>(() -> run(enclosure, "sh", "-c", script));
    new Thread(end).start();
    await().until(() -> Files.exists(folder.resolve("ready")));

    host.stop(new ScriptEnd(RunState.CANCELLED, null, null));

    assertThat(end.get().exitCode()).isEqualTo(7);
    assertThat(folder.resolve("saved")).exists();
  }

  @Test
  void signalsAndMissingProgramsAreReportedAsWithoutASandbox() throws Exception {
    Enclosure enclosure = enclosure(sandbox(), "alice");

    assertThat(run(enclosure, "sh", "-c", "kill -SEGV $$").reason()).contains("signal 11");
    assertThat(run(enclosure, "train.py").reason())
        .isEqualTo("Cannot start train.py: No such file or directory. Put python before it.");
  }

  private Sandbox sandbox() {
    try {
      return new Sandbox(Bubblewrap.find(System.getenv()), List.of(home));
    } catch (IOException e) {
      return abort("No sandbox works here. " + e.getMessage());
    }
  }

  private Enclosure enclosure(@Nullable Sandbox sandbox, String person) throws Exception {
    ScriptFolder script =
        new ScriptFolder(
            home.resolve("work"),
            new ScriptJob("0".repeat(64), null, 0, null, null, given, null),
            (id, out) -> false,
            new Steps(host, new CompletableFuture<>()));
    try (ScriptCache cache = new ScriptCache(home.resolve("cache"), 1000, person)) {
      return new Enclosure(script, Optional.ofNullable(sandbox), cache, owner);
    }
  }

  private String output(Enclosure enclosure, String script) throws Exception {
    ScriptEnd end = run(enclosure, "sh", "-c", "exec >output 2>&1; " + script);
    assertThat(folder.resolve("output")).as(end.toString()).exists();
    return Files.readString(folder.resolve("output"));
  }

  private static ScriptEnd run(Enclosure enclosure, String... command) throws Exception {
    return enclosure.run(List.of(command), Map.of());
  }
}
