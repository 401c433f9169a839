package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunWorkTest {
  @Test
  void theFieldsOfATrainingStandBesideThoseOfItsRun() throws IOException {
    ObjectNode sent = golden(Route.RUN);

    RunView run = read(sent);

    assertThat(run.training().dataset()).isEqualTo(sent.get("dataset").asText());
    assertThat(Json.tree(Json.bytes(run))).isEqualTo(sent);
  }

  @Test
  void anExportedScriptLosesTheSettingsOfAnMlp() throws IOException {
    ObjectNode exported = golden(Route.SCRIPT_END).put("model", "MLP").put("dataset", "train.py");
    exported.putPOJO("hyperparameters", Hyperparameters.defaultsOf(ModelType.MLP));
    exported.putArray("steering");

    RunView run = read(exported);

    assertThat(run.asTraining()).isEmpty();
    assertThat(Json.tree(Json.bytes(run))).isEqualTo(golden(Route.SCRIPT_END));
  }

  @Test
  void aTrainingHasTheSettingsOfItsModelType() {
    Hyperparameters settings = Hyperparameters.of(7, 32, 0.01, 1);
    RunWork work = TrainingWork.of(ModelType.MLP, "mnist", settings);

    assertThat(work.settingNames()).contains("epochs", "units").doesNotContain("filters");
    assertThat(work.setting("epochs")).hasToString("7");
    assertThat(work.setting("filters")).isNull();
  }

  @Test
  void aScriptHasItsCommandAndItsOwnSettings() throws IOException {
    ObjectNode sent = golden(Route.SCRIPT_END);
    sent.withObject("/script").putObject("config").put("epochs", "9");
    sent.withObject("/script/spec").putPOJO("command", List.of("python", "my train.py"));

    RunWork work = read(sent).work();

    assertThat(work.settingNames()).containsExactly("command", "commit", "config.epochs");
    assertThat(work.setting("command")).isEqualTo("python \"my train.py\"");
    assertThat(work.setting("config.epochs")).isEqualTo("9");
    assertThat(work.setting("epochs")).isNull();
  }

  private static ObjectNode golden(Route route) throws IOException {
    return (ObjectNode) Json.tree(Golden.answer(route).orElseThrow());
  }

  private static RunView read(ObjectNode json) throws IOException {
    return Json.read(Json.bytes(json), RunView.class);
  }
}
