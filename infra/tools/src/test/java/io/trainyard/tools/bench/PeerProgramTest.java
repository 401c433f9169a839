package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell stands in for Python")
class PeerProgramTest {
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(4, 64, 0.003, 7, Map.of("schedule", "cosine", "warmupEpochs", 0.2));

  @TempDir Path clone;
  private final List<String> notices = new ArrayList<>();

  private PeerProgram find() throws InterruptedException {
    return PeerProgram.find(
        new Installation.Distribution(clone.resolve("infra/distribution/target/trainyard/lib")),
        Map.of("TRAINYARD_HOME", clone.resolve("home").toString(), "TRAINYARD_PYTHON", "sh"),
        notices::add);
  }

  private PeerProgram program(String script) throws IOException, InterruptedException {
    Path folder = Files.createDirectories(clone.resolve("infra/benchmarks"));
    Files.writeString(folder.resolve("benchmark.py"), script);
    return find();
  }

  private static PeerRun trainCnn(PeerProgram program) throws InterruptedException {
    return program.train(Path.of("mnist.zip"), ModelType.CNN, SETTINGS, 4);
  }

  @Test
  void passesTheSettingsToTheNamedPythonAndReadsItsLastLine() throws Exception {
    PeerProgram program =
        program(
            """
            echo "$@" >&2
            echo '[W] a warning'
            printf '{"version": "2.13.0", "threads": 4, "imagesPerSecond": 2950.5, "accuracy": 0.98,'
            echo '"testSeconds": 0.85, "runSeconds": 9.5, "parameters": 225034, "flopPerItem": null}'
            """);

    PeerRun run = trainCnn(program);

    assertThat(run).isEqualTo(new PeerRun("2.13.0", 4, 2950.5, 0.98, 0.85, 9.5, 225_034, null));
    assertThat(program.log())
        .hasContent(
            "--end-with-input train --threads=4 mnist.zip cnn --units=128 --filters=32,64"
                + " --epochs=4 --batch-size=64 --learning-rate=0.003 --seed=7 --optimizer=adam"
                + " --weight-decay=0.0 --schedule=cosine --warmup-epochs=0.2 --label-smoothing=0.0"
                + " --shift=0.0 --mirror=false");
    assertThat(notices).isEmpty();
  }

  @Test
  void findsTheFastestThreadsInAProcessOfItsOwn() throws Exception {
    PeerProgram program = program("echo \"$@\" >&2; echo '{\"threads\": 2}'");

    int threads =
        program.fastestThreads(Path.of("mnist.zip"), ModelType.MLP, SETTINGS, List.of(1, 2));

    assertThat(threads).isEqualTo(2);
    assertThat(program.log()).content().contains("threads --among=1,2 mnist.zip mlp");
  }

  @Test
  void passesThePresetOfTheSmallRecipeInPlaceOfUnits() throws Exception {
    PeerProgram program = program("echo \"$@\" >&2; echo '{\"threads\": 2}'");
    Hyperparameters recipe =
        SmallRecipe.request("mnist", List.of()).toSpec(ModelType.CNN).hyperparameters();

    program.fastestThreads(Path.of("mnist.zip"), ModelType.CNN, recipe, List.of(1, 2));

    assertThat(program.log())
        .content()
        .contains("cnn --layers=convnet-small --epochs=1", "--optimizer=muon", "--schedule=linear")
        .doesNotContain("--units", "--filters");
  }

  @Test
  void letsPythonCacheItsBytecode() throws Exception {
    PeerProgram program = program("echo ${PYTHONDONTWRITEBYTECODE-unset} >&2; exit 1");

    assertThatThrownBy(() -> trainCnn(program)).hasMessageContaining(": unset;");
  }

  @Test
  void saysThatAnInstallationHasNoPyTorch() {
    assertThatThrownBy(this::find)
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("run `./trainyard bench --peer` in a clone");
  }

  @Test
  void saysWhatToDoIfThePythonHasNoPyTorch() throws Exception {
    PeerProgram program = program("printf 'Traceback\\nNo module named torch\\n' >&2; exit 1");

    assertThatThrownBy(() -> program.measurePeak(2))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContainingAll(
            "(No module named torch; see " + program.log(), "set TRAINYARD_PYTHON to");
  }

  @Test
  void givesTheExitCodeOfAProgramThatEndsWithoutAWord() throws Exception {
    PeerProgram program = program("exit 137");

    assertThatThrownBy(() -> trainCnn(program))
        .hasMessage("PyTorch could not train the CNN: exit code 137");
  }

  @Test
  void rejectsOutputWithoutAResult() throws Exception {
    for (String output : List.of("", "Killed", "{}", "{\"threads\":0}", "{\"version\":")) {
      PeerProgram program = program("echo '" + output + "'");

      assertThatThrownBy(() -> trainCnn(program))
          .as(output)
          .isInstanceOf(LocalClusterException.class);
    }
  }
}
