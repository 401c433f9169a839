package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.system.script.queue.Bubblewrap;
import io.trainyard.system.script.queue.ScriptPermission;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** An embedded mode whose computer has two imaginary GPUs and no package index. */
@SuppressWarnings("NullAway.Init")
abstract class QueuedScriptFixture {
  static final Duration MINUTES = Duration.ofMinutes(2);
  static final String PROGRAM =
      Path.of("target/trainyard/bin/trainyard").toAbsolutePath().toString();

  @TempDir static Path tools;
  static TestCluster cluster;
  static TeamMember host;
  @TempDir Path folder;

  @BeforeAll
  static void start() throws IOException {
    Path python = Path.of(RealWeights.python("client-python", "worker-node/client-python"));
    String packages =
        ShellCommand.run(
                tools,
                Map.of(),
                List.of(python.toString(), "-c", "import site; print(site.getsitepackages()[0])"))
            .out()
            .strip();
    imagineGpus(tools);
    wheel("trainyard", "99", "");
    wheel("helper", "1", "Requires-Dist: trainyard\n");
    wheel("greedy", "1", "Requires-Dist: trainyard>=99\n");
    wheel("base", "1", "");
    wheel("base", "2", "");
    wheel("httpx", "0.27", "Requires-Dist: base\n");
    wheel("httpx", "0.28", "Requires-Dist: base>=2\n");
    wheel("pandas", "2", "");
    wheel("tqdm", "5", "");
    wheel("chardet", "7.9", "");
    cluster =
        TestCluster.embedded(
            Map.of(
                "PATH",
                tools + ":" + python.getParent() + ":" + System.getenv("PATH"),
                "PYTHONPATH",
                packages,
                "FAKE_TOKEN",
                "the-owners",
                "PIP_NO_INDEX",
                "1",
                "PIP_FIND_LINKS",
                tools.toString()));
    host = TeamMember.host(cluster);
    assertThat(cluster.trainyard("scripts", "allow", "host").err()).contains("Nothing was allowed");
    assertThat(cluster.home().resolve("allowed-scripts")).doesNotExist();
    assertThat(cluster.succeed("scripts", "allow", "host", "--yes").out().lines())
        .containsAll(ScriptPermission.warning(hasSandbox()));
  }

  static void imagineGpus(Path programs) throws IOException {
    Path smi =
        Files.writeString(
            programs.resolve("nvidia-smi"),
            "#!/bin/sh\necho '0, GPU-a, Fake One, 8192'; echo '1, GPU-b, Fake Two, 8192'\n");
    assertThat(smi.toFile().setExecutable(true)).isTrue();
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  static void restart() throws IOException {
    cluster.succeed("start");
    host = TeamMember.host(cluster);
  }

  static List<String> filesOf(String run) {
    return Objects.requireNonNull(find(run).script()).files().stream()
        .map(ScriptFile::name)
        .toList();
  }

  String begin(String script) throws IOException {
    return host.client()
        .scripts()
        .begin(request(host, script), UUID.randomUUID().toString())
        .runId();
  }

  String startWithGrandchild() throws IOException {
    return begin("echo 1 > saved; sh -c 'sleep 601 & echo begun; wait'");
  }

  static ProcessHandle grandchildOf(String run) {
    awaitLine(run, "begun");
    // In a sandbox, the script knows its processes by other ids.
    return await()
        .until(
            () ->
                workers()
                    .flatMap(ProcessHandle::descendants)
                    .filter(it -> it.info().commandLine().orElse("").endsWith("sleep 601"))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  static Stream<ProcessHandle> workers() {
    return cluster.status().services().stream()
        .filter(service -> service.kind() == ServiceKind.WORKER)
        .map(worker -> ProcessHandle.of(Objects.requireNonNull(worker.pid())).orElseThrow());
  }

  static boolean hasSandbox() {
    try {
      return Files.exists(Bubblewrap.find(System.getenv()).program());
    } catch (IOException none) {
      return false;
    }
  }

  ScriptRequest request(TeamMember person, String script) throws IOException {
    Path zip = zip(folder.resolve("folder.zip"), Map.of("owner", person.name()));
    String id = person.client().scripts().storeArchive("unsent", zip, TransferProgress.NONE).id();
    return new ScriptRequest(
        new ScriptSpec(
            List.of("sh", "-c", script),
            null,
            null,
            new ScriptJob(id, null, 0, null, null, null, null),
            null),
        null,
        null);
  }

  static String awaitLine(String run, String start) {
    return await()
        .atMost(MINUTES)
        .until(
            () ->
                host.client().runs().logs(run, 100).lines().stream()
                    .map(LogLine::message)
                    .filter(line -> line.startsWith(start))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  static RunView awaitEnd(String run) {
    return await().atMost(MINUTES).until(() -> find(run), view -> view.state().isTerminal());
  }

  static RunView last() {
    return host.client().runs().list(RunQuery.all(1)).runs().get(0);
  }

  static RunView find(String run) {
    return host.client().runs().find(run);
  }

  ShellCommand.Result queue(String... words) {
    return here(
        Stream.concat(Stream.of("run", "--queue"), Stream.of(words)).toArray(String[]::new));
  }

  ShellCommand.Result here(String... words) {
    return ShellCommand.run(
        folder,
        Map.of("TRAINYARD_HOME", cluster.home().toString()),
        Stream.concat(Stream.of(PROGRAM), Stream.of(words)).toList());
  }

  static void wheel(String name, String version, String needs) throws IOException {
    String info = name + "-" + version + ".dist-info/";
    zip(
        tools.resolve(name + "-" + version + "-py3-none-any.whl"),
        Map.of(
            name + ".py", "",
            info + "METADATA",
                "Metadata-Version: 2.1\nName: " + name + "\nVersion: " + version + "\n" + needs,
            info + "WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
            info + "RECORD", ""));
  }

  static Path zip(Path file, Map<String, String> entries) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return file;
  }
}
