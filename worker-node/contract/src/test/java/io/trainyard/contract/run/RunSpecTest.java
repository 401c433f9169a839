package io.trainyard.contract.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptSpec;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunSpecTest {
  private static final RunSpec SCRIPT =
      new ScriptRunSpec(
          new ScriptSpec(List.of("python", "train.py"), null, null, null, null),
          "a",
          List.of(),
          "ann");

  @Test
  void aScriptIsStoredWithoutTheSettingsOfATraining() throws IOException {
    assertThat(Json.tree(Json.bytes(SCRIPT)).fieldNames())
        .toIterable()
        .containsExactly("script", "name", "tags", "submittedBy");
    assertThat(Json.read(Json.bytes(SCRIPT), RunSpec.class)).isEqualTo(SCRIPT);
  }

  @Test
  void aStoredScriptWithTheSettingsOfAnMlpIsReadAsAScript() throws IOException {
    String stored =
        """
        {"model": "MLP", "dataset": "train.py",
         "hyperparameters": {"epochs": 5, "batchSize": 64, "learningRate": 0.001, "seed": 42},
         "name": "a", "tags": [], "submittedBy": "ann",
         "script": {"command": ["python", "train.py"]}}
        """;

    assertThat(Json.read(stored.getBytes(UTF_8), RunSpec.class)).isEqualTo(SCRIPT);
  }

  @Test
  void aTrainingStaysOneIfItsDatasetIsNamedScript() throws IOException {
    Hyperparameters settings = Hyperparameters.defaultsOf(ModelType.CNN);
    RunSpec training = TrainingSpec.of(ModelType.CNN, "script", settings, null, List.of("script"));

    assertThat(Json.read(Json.bytes(training), RunSpec.class)).isEqualTo(training);
  }
}
