package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.HomeMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An upgrade: this version starts on the files that a released one has written. {@code
 * -Drecorded.write=VERSION} records those of this version.
 */
@Tag("long")
@OwnCluster
class RecordedHomesIT {
  private static final Map<String, String> SETTINGS = Map.of("TRAINYARD_PORTS", "any");
  private static final String LABEL = "live";

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("io.trainyard.acceptance.RecordedHome#all")
  void givesTheRecordedAnswersAndTrainsOn(RecordedHome recorded) throws IOException {
    try (TestCluster cluster = TestCluster.stopped(folder, SETTINGS)) {
      recorded.unpackInto(cluster.home());

      start(cluster, recorded);

      assertThat(cluster.status().isEmbedded()).isEqualTo(recorded.mode() == Mode.EMBEDDED);
      assertThat(recorded.answers())
          .isNotEmpty()
          .flatMap(answer -> answer.differences(cluster))
          .isEmpty();
      cluster.succeed("audit");
      String run = cluster.getJson("/api/v1/models/" + LABEL).required("runId").asText();
      cluster.succeed("continue", run, "--epochs", "1");
    }
  }

  /** {@code start} gives a cluster a second worker, which reads nothing that the first does not. */
  private static void start(TestCluster cluster, RecordedHome recorded) throws IOException {
    boolean embedded = recorded.mode() == Mode.EMBEDDED;
    assertThat(HomeMode.of(TrainyardHome.open(cluster.home())).topology())
        .as("what `start` chooses")
        .isEqualTo(embedded ? Topology.embedded() : Topology.standard());
    if (embedded || recorded.equals(RecordedHome.all().getLast())) {
      cluster.succeed("start");
    } else {
      cluster.succeed("up", "--detach", "--workers", "1");
    }
  }

  @ParameterizedTest
  @MethodSource(Mode.TESTED)
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write(Mode mode) throws IOException {
    String version = System.getProperty("recorded.write");
    try (TestCluster cluster =
        mode == Mode.EMBEDDED
            ? TestCluster.embedded(SETTINGS)
            : TestCluster.start(SETTINGS, "--workers", "1")) {
      List<RecordedAnswer> answers = fill(cluster, new ModelRecorder(cluster, version, folder));
      answers.addAll(addBoxes(cluster));
      answers.addAll(addScript(cluster));
      Path data = cluster.dataFolder();
      cluster.succeed("down");
      new RecordedHome(version, mode).write(data, answers);
    }
  }

  /** One model is enough, because {@link RecordedModelsIT} has the other kinds. */
  private static List<RecordedAnswer> fill(TestCluster cluster, ModelRecorder recorder)
      throws IOException {
    ModelToRecord model = ModelToRecord.CLASSES;
    Random random = new Random(1);
    String run = recorder.train(model, random);
    cluster.succeed("model", "label", run, LABEL);
    cluster.succeed("token", "create", "shop", "--label", LABEL);
    List<RecordedAnswer> answers =
        new ArrayList<>(recorder.answers(run, model.contentType(), model.newItems(random)));
    for (String path : List.of("tokens", "runs/" + run + "/metrics", "runs/" + run + "/logs")) {
      answers.add(RecordedAnswer.get(cluster, "/api/v1/" + path));
    }
    return answers;
  }

  /** An export could not have them, because their runs need a pretrained encoder. */
  private List<RecordedAnswer> addBoxes(TestCluster cluster) throws IOException {
    String dataset = "/api/v1/datasets/" + TinyDataset.BOXES.storeIn(cluster, folder);
    return List.of(
        RecordedAnswer.get(cluster, dataset),
        RecordedAnswer.get(cluster, dataset + "/samples?split=training&item=0&item=4"));
  }

  /** A queued script with points, output and a file. */
  private List<RecordedAnswer> addScript(TestCluster cluster) throws IOException {
    Path script = Files.createDirectory(folder.resolve("script"));
    Files.writeString(
        script.resolve("train.py"),
        """
        import pathlib, trainyard
        with trainyard.init(config={"lr": 0.1}) as run:
            for step in range(20):
                run.log({"loss": 1 / (1 + step)}, step=step)
        print("trained")
        pathlib.Path("model.json").write_text('{"weight": 3}')
        """);
    cluster.succeed("scripts", "allow", "host", "--yes");
    String program =
        System.getProperty("test.program", Path.of("target/trainyard/bin/trainyard").toString());
    List<String> command =
        List.of(
            Path.of(program).toAbsolutePath().toString(),
            "run",
            "--queue",
            "--json",
            "python",
            "train.py");
    ShellCommand.Result result =
        ShellCommand.run(script, Map.of("TRAINYARD_HOME", cluster.home().toString()), command);
    assertThat(result.exitCode()).as(result.err()).isZero();
    String run = "/api/v1/runs/" + result.lastJson().required("runId").asText();
    return Stream.of("", "/series", "/logs", "/file?name=model.json")
        .map(part -> RecordedAnswer.get(cluster, run + part))
        .toList();
  }
}
