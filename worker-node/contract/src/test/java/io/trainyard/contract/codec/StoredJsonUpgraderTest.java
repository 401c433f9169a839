package io.trainyard.contract.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredJsonUpgraderTest {
  private static final String SETTINGS =
      "{\"epochs\":1,\"batchSize\":2,\"learningRate\":0.1,\"seed\":3,\"%s\":\"%s\"}";

  @ParameterizedTest
  @CsvSource({
    "forecaster, encoder, chronos-2",
    "soundEncoder, encoder, whisper-tiny",
    "newerOptimizer, optimizer, muon",
    "newerSchedule, schedule, linear",
    "optimizer, optimizer, muon"
  })
  void aSettingIsReadFromItsOldFieldAndWrittenUnderItsKey(String field, String key, String value)
      throws IOException {
    byte[] stored = SETTINGS.formatted(field, value).getBytes(UTF_8);

    Hyperparameters read = Json.read(stored, Hyperparameters.class);

    assertThat(read.additional()).isEqualTo(Map.of(key, value));
    assertThat(Json.readStrict(stored, Hyperparameters.class)).isEqualTo(read);
    assertThat(Json.text(read)).isEqualTo(SETTINGS.formatted(key, value));
  }

  @ParameterizedTest
  @CsvSource({"predictsTags, TAGS", "predictsBoxes, BOXES", "newerDataset, CLASSES"})
  void theFlagsOfARunBecomeItsKindOfLabel(String flag, LabelKind kind) throws IOException {
    ObjectNode view = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    byte[] stored = Json.bytes(view.put(flag, true));

    assertThat(Json.read(stored, RunView.class).training().labelKind()).isEqualTo(kind);
    assertThat(Json.read(stored, RunSpec.class).training().label()).isEqualTo(kind);
  }

  @ParameterizedTest
  @ValueSource(strings = {"outputDropout", "scaledRounds"})
  void theMarksOfAPausedRunAreDropped(String mark) throws IOException {
    byte[] stored = SETTINGS.formatted(mark, true).getBytes(UTF_8);

    assertThat(Json.read(stored, Hyperparameters.class))
        .isEqualTo(Hyperparameters.of(1, 2, 0.1, 3));
  }
}
