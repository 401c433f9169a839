package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MlflowDestinationTest {
  @ParameterizedTest
  @CsvSource({
    "'', train.py, '', relay",
    "file:mine, train.py, '', file:mine",
    "enclosing, train.py, '', relay",
    "'', mlflow.db, '', ''",
    "'', mlruns/0/meta.yaml, '', ''",
    "'', mlruns/notes.txt, '', relay",
    "'', .env, MLFLOW_TRACKING_URI=file:mine, ''",
    "'', .env, '# MLFLOW_TRACKING_URI=file:mine', relay"
  })
  void theRelayIsTheDestinationUnlessTheUserHasOne(
      String given, String file, String content, String expected, @TempDir Path folder)
      throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), content);
    Map<String, String> variables =
        new HashMap<>(Map.of("MLFLOW_TRACKING_URI", given, "TRAINYARD_RUN_URL", "enclosing"));

    MlflowDestination.choose(variables, folder, "relay");

    assertThat(variables).containsEntry("MLFLOW_TRACKING_URI", expected);
  }
}
