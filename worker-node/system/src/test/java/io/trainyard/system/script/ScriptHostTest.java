package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the scripts are for sh")
@Timeout(60)
class ScriptHostTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final ScriptEnd DONE = new ScriptEnd(RunState.SUCCEEDED, null, 0);

  private final RecordingSink master = new RecordingSink();
  @TempDir private Path folder;

  private ScriptHost open() throws IOException {
    return ScriptHost.open(folder.resolve("spool"), master);
  }

  private ScriptLaunch shell(String script) {
    return new ScriptLaunch(List.of("sh", "-c", script), folder, Map.of(), null);
  }

  @Test
  void outputGoesUnchangedToItsStreamsAndWithoutTheSecretToTheRun() throws Exception {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    String script = "printf '1\\r2\\n'; echo $MLFLOW_TRACKING_URI >&2; exit 3";
    try (ScriptHost host = open()) {
      ScriptEnd end =
          host.run(
              new ScriptLaunch(
                  List.of("sh", "-c", script),
                  folder,
                  Map.of(),
                  new ScriptLaunch.Echo(
                      new ScriptLaunch.Outlet(out, null), new ScriptLaunch.Outlet(err, null))));
      assertThat(host.finish(end, PATIENCE)).isTrue();
    }

    String url = err.toString(StandardCharsets.UTF_8).strip();
    String hidden = url.replaceFirst("\\w{32}$", "***");
    assertThat(url).matches("http://127.0.0.1:\\d+/\\w{32}");
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("1\r2\n");
    assertThat(master.lines()).containsExactlyInAnyOrder("2", hidden);
    assertThat(master.end)
        .isCompletedWithValue(new ScriptEnd(RunState.FAILED, "Exit code 3, after: " + hidden, 3));
    assertThat(folder.resolve("spool")).doesNotExist();
  }

  @Test
  void aScriptGetsNoneOfOurVariablesAndNoProxyForTheRelay() {
    Map<String, String> variables =
        new HashMap<>(Map.of("TRAINYARD_TOKEN", "t", "HTTP_PROXY", "p", "NO_PROXY", "lab"));

    ScriptProcess.prepare(variables, "url");

    assertThat(variables)
        .doesNotContainKey("TRAINYARD_TOKEN")
        .containsEntry("no_proxy", "lab,127.0.0.1")
        .containsEntry("PYTHONUNBUFFERED", "1");
  }

  @Test
  void aCancelEndsAlsoDescendantsThatIgnoreTheRequest() throws Exception {
    var pid = new CompletableFuture<Long>();
    var out =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void flush() {
            if (size() > 0) {
              pid.complete(Long.valueOf(toString(StandardCharsets.UTF_8).strip()));
              master.state = RunState.CANCELLED;
            }
          }
        };
    List<String> command = List.of("sh", "-c", "trap '' TERM; tail -f /dev/null & echo $!; wait");
    try (ScriptHost host = open()) {
      ScriptEnd end =
          host.run(
              new ScriptLaunch(
                  command,
                  folder,
                  Map.of(),
                  new ScriptLaunch.Echo(
                      new ScriptLaunch.Outlet(out, null),
                      new ScriptLaunch.Outlet(OutputStream.nullOutputStream(), null))));

      assertThat(end.state()).isEqualTo(RunState.CANCELLED);
      assertEnded(pid.join());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aProcessThatHasLeftItsParentEndsWithTheScript() throws Exception {
    try (ScriptHost host = open()) {
      assertThat(host.run(shell("(setsid tail -f /dev/null & echo $! > pid)"))).isEqualTo(DONE);
    }

    assertEnded(Long.parseLong(Files.readString(folder.resolve("pid")).strip()));
  }

  private static void assertEnded(long pid) {
    assertThat(ProcessHandle.of(pid).flatMap(process -> process.info().command())).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theForksOfAScriptOutliveTheRequestToEndUntilItHasSaved() throws Exception {
    String script =
        "mkfifo ask answer; (read x < ask; echo alive > answer) & "
            + "trap 'echo > ask; read x < answer; echo $x > saved; exit' TERM; echo ready; wait";
    try (ScriptHost host = open()) {
      var out =
          new ByteArrayOutputStream() {
            @Override
            public void flush() {
              if (size() > 0) {
                host.stop(DONE);
              }
            }
          };
      host.setGrace(PATIENCE);
      var _ =
          host.run(
              new ScriptLaunch(
                  List.of("sh", "-c", script),
                  folder,
                  Map.of(),
                  new ScriptLaunch.Echo(
                      new ScriptLaunch.Outlet(out, null), new ScriptLaunch.Outlet(out, null))));
    }

    assertThat(folder.resolve("saved")).hasContent("alive");
  }

  @Test
  void aMissingProgramFailsTheRun() throws Exception {
    try (ScriptHost host = open()) {
      assertThat(host.run(new ScriptLaunch(List.of("pyhton"), folder, Map.of(), null)).reason())
          .startsWith("Cannot start pyhton: No such file");
    }
  }

  @Test
  void whatWaitsForTheMasterIsDeliveredByALaterHost() throws Exception {
    master.away = true;
    try (ScriptHost host = open()) {
      host.print("first");
      host.keep("refused", Files.writeString(folder.resolve("a"), "large"));
      host.keep("weights", Files.writeString(folder.resolve("b"), "small"));
      assertThat(host.finish(DONE, Duration.ZERO)).isFalse();
    }
    master.away = false;

    assertThat(ScriptHost.deliver(folder.resolve("spool"), master, PATIENCE)).isTrue();

    assertThat(master.lines()).containsExactly("first");
    assertThat(master.files).isEqualTo(Map.of("weights", "small"));
    assertThat(master.notices)
        .containsOnlyOnce("Trainyard has refused refused: Your storage is full.");
    assertThat(master.end).isCompletedWithValue(DONE);
    assertThat(folder.resolve("b")).exists();
  }

  @Test
  void ofAFloodTheBeginningAndTheEndAreKeptInBatchesThatFit() throws Exception {
    try (ScriptHost host = open()) {
      IntStream.range(0, 5_000).forEach(line -> host.print(line + "ä".repeat(5_000)));
      assertThat(host.finish(DONE, PATIENCE)).isTrue();
    }

    List<String> lines = master.lines();
    assertThat(lines.size()).isLessThan(1_000);
    assertThat(lines.get(0)).startsWith("0ä").hasSize(ScriptLimits.MAX_LINE_LENGTH);
    assertThat(lines.get(lines.size() - 101)).endsWith(" lines are left out here.");
    assertThat(lines.getLast()).startsWith("4999ä");
    assertThat(master.batches)
        .allMatch(it -> Json.bytes(it).length <= ScriptLimits.MAX_BATCH_BYTES);
  }

  @Test
  void theMemoryOnWindowsIsReadInAnyLanguage() {
    String tasks =
        "\"python.exe\",\"12\",\"Console\",\"1\",\"1.024 K\"\r\n\"a,b.exe\",\"13\",\"Console\",\"1\",\"2,000 K\"\r\n\"other.exe\",\"14\",\"Services\",\"0\",\"9 K\"\r\n";

    assertThat(TreeLoad.kilobytes(tasks, List.of("12", "13"))).isEqualTo(3_024);
  }
}
