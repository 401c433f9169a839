package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PyTorch scripts with several ranks in the embedded mode. JoinIT has two computers. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class RanksIT {
  private static TestCluster cluster;
  private static Path python;

  @TempDir static Path tools;
  @TempDir Path folder;

  @BeforeAll
  static void start() throws IOException {
    python = Path.of(RealWeights.python("pytorch-benchmark", "infra/benchmarks"));
    QueuedScriptFixture.imagineGpus(tools);
    String path = tools + ":" + python.getParent() + ":" + System.getenv("PATH");
    cluster = TestCluster.embedded(Map.of("PATH", path));
    cluster.succeed("scripts", "allow", "host", "--yes");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private ShellCommand.Result queue(String options, String script, String... arguments)
      throws IOException {
    Files.copy(
        Path.of("src/test/resources/scripts", script),
        folder.resolve(script),
        StandardCopyOption.REPLACE_EXISTING);
    return run(options, script, arguments);
  }

  private ShellCommand.Result run(String options, String script, String... arguments) {
    String words = "run --queue --json " + options + " python " + script;
    return ShellCommand.run(
        folder,
        Map.of("TRAINYARD_HOME", cluster.home().toString()),
        Stream.of(new String[] {QueuedScriptFixture.PROGRAM}, words.split(" ", -1), arguments)
            .flatMap(Stream::of)
            .toList());
  }

  private static double[] weights(Path folder) throws IOException {
    return Json.read(Files.readAllBytes(folder.resolve("weights.json")), double[].class);
  }

  @Test
  void aScriptThatNamesNcclGetsTheWeightsOfGloo() throws IOException {
    ShellCommand.Result ours = queue("--workers 4", "ranks.py", "nccl");
    Path launcher = Path.of("src/test/resources/scripts/forked_ranks.py").toAbsolutePath();
    ShellCommand.Result theirs =
        ShellCommand.run(
            folder,
            Map.of("GLOO_SOCKET_IFNAME", "lo"),
            List.of(python.toString(), launcher.toString(), "4", "ranks.py", "gloo"));

    assertThat(ours.exitCode()).as(ours.err()).isZero();
    assertThat(theirs.exitCode()).as(theirs.err()).isZero();
    assertThat(ours.err()).contains("rank 0 of 4 is done", "[rank3]: rank 3 of 4 is done");
    assertThat(weights(folder.resolve(ours.json().path("results").asText())))
        .containsExactly(weights(folder), within(1e-5));
  }

  @Test
  void librariesAndEachWayToSaveTrafficTrainOneModel() throws IOException {
    ShellCommand.Result result = queue("--workers 2 --save-traffic", "ranks_libraries.py");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.err()).contains("the ranks use PowerSGD", "all have trained one model");
    assertThat(
            cluster
                .getJson("/api/v1/runs/" + result.json().path("runId").asText())
                .at("/script/config")
                .has("trainyard.exchange"))
        .isTrue();
  }

  @Test
  void theScriptOfTheGuideRuns() throws IOException {
    String guide = Files.readString(Path.of("../../docs/guide/ranks.md"));
    Files.writeString(
        folder.resolve("train.py"), guide.split("```python\n", 2)[1].split("```", 2)[0]);

    ShellCommand.Result result = run("--workers 2", "train.py");

    assertThat(result.err()).contains("The ranks start: 0 to 1 on ", "succeeded", ": model.pt");
  }

  @Test
  void eachGpuGetsARank() throws IOException {
    Files.writeString(
        folder.resolve("train.py"),
        """
        import os, torch.distributed as dist
        dist.init_process_group("nccl")
        dist.barrier()
        print(*map(os.getenv, ["LOCAL_RANK", "WORLD_SIZE", "CUDA_VISIBLE_DEVICES"]))
        """);

    ShellCommand.Result result = run("--workers 1 --gpus 2", "train.py");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.err().lines()).contains("0 2 0,1", "[rank1]: 1 2 0,1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "error | Rank 1 on .*: ValueError: bad batch",
        "alone | Rank . on .*: RuntimeError: The script trains without torch.distributed.*",
        "unwrapped | Rank . on .*: RuntimeError: The ranks have exchanged nothing.*",
        "early | Rank 0 on .*: It has ended, but rank 1 on .* still waits for it in barrier.*"
      })
  void theReasonNamesTheRankAndItsMistake(String mistake, String reason) throws IOException {
    ShellCommand.Result result = queue("--workers 2", "ranks_mistakes.py", mistake);

    assertThat(result.exitCode()).isNotZero();
    assertThat(result.json().path("reason").asText()).matches(reason);
  }
}
