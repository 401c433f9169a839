package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CloneEditsTest {
  private final RunView parent =
      SampleRuns.run("a", RunState.SUCCEEDED, run -> run.putArray("tags").add("base"));
  private final NewTrainingViewModel form =
      new NewTrainingViewModel(new Translations(Language.ENGLISH));

  @BeforeEach
  void begin() {
    form.fillFrom(parent, parent.training().dataset());
  }

  private CloneRequest changes() {
    return form.cloneEdits().orElseThrow().request(form.dataset().get(), "x");
  }

  @Test
  void omitsUnchangedDataAndDefaults() {
    assertThat(changes())
        .isEqualTo(
            new CloneRequest(null, null, null, null, null, null, null, "x", null, null, Map.of()));
  }

  @Test
  void containsChangedSettings() {
    ModelType other = parent.training().model() == ModelType.LSTM ? ModelType.MLP : ModelType.LSTM;
    form.model().set(ModelOption.of(other));
    form.learningRate().set("0.5");
    form.tags().set("");

    CloneRequest changes = changes();

    assertThat(changes.modelOr(parent.training().model())).isEqualTo(other);
    assertThat(changes.learningRate()).isEqualTo(0.5);
    assertThat(changes.tags()).isEmpty();
    assertThat(changes.dataset()).isNull();
    assertThat(changes.seed()).isNull();
  }

  @Test
  void statesADefaultThatReplacesAValueOfTheParent() {
    RunView shifted = withHyperparameters("{\"shift\":0.1,\"dropout\":0.2,\"units\":[64]}");
    form.fillFrom(shifted, "mnist");
    form.additional().typed(HyperparameterCatalog.SHIFT, ModelOption.of(ModelType.CNN)).set("");

    CloneRequest changes = changes();

    assertThat(changes.additional()).isEqualTo(Map.of("shift", 0.0));
  }

  @Test
  void anotherModelTypeDoesNotInheritTheUnits() {
    RunView small = withHyperparameters("{\"dropout\":0.2,\"units\":[64],\"filters\":[8]}");
    form.fillFrom(small, "mnist");
    form.model().set(ModelOption.of(ModelType.MLP));

    CloneRequest changes = changes();

    assertThat(changes.additional()).isEqualTo(Map.of("units", List.of(512, 256)));
  }

  @Test
  void ownLayersReplaceTheUnitsOfTheParent() {
    RunView small = withHyperparameters("{\"units\":[64],\"filters\":[8]}");
    form.fillFrom(small, "mnist");
    form.additional()
        .typed(HyperparameterCatalog.LAYERS, ModelOption.of(ModelType.CNN))
        .set("lenet-5");

    CloneRequest changes = changes();

    assertThat(changes.additional()).isEqualTo(Map.of("layers", "lenet-5"));
  }

  @Test
  void leavesUnchangedSettingsToTheMaster() {
    RunView own = withHyperparameters("{\"layers\":\"lenet-5\",\"mirror\":true}");
    form.fillFrom(own, "mnist");

    CloneRequest changes = changes();

    assertThat(changes.learningRate()).isNull();
    assertThat(changes.additional()).isEmpty();
  }

  private static RunView withHyperparameters(String additional) {
    return SampleRuns.run(
        "a",
        RunState.SUCCEEDED,
        run -> {
          ObjectNode settings = (ObjectNode) run.put("model", "CNN").get("hyperparameters");
          settings.setAll((ObjectNode) tree(additional));
        });
  }

  private static JsonNode tree(String json) {
    try {
      return Json.tree(json.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void keepsTheLayersOfTheParentWhenTheDatasetHasOtherDefaults() {
    RunView plain = withHyperparameters("{}");
    form.fillFrom(plain, "own");
    form.useDefaults(SampleOptions.photos(), 120);

    assertThat(changes().additional()).isEmpty();
  }

  @Test
  void keepsTheEncoderOfTheParentUnlessTheUserChoosesThePlainMlp() {
    RunView fast =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            run ->
                ((ObjectNode) run.put("model", "MLP").get("hyperparameters"))
                    .put("encoder", "resnet18"));
    form.fillFrom(fast, "own");
    form.useDefaults(ModelOptions.UNKNOWN, 0);
    form.useDefaults(SampleOptions.photos(), 120);
    assertThat(changes().additional()).isEmpty();

    form.choose(ModelOption.of(ModelType.MLP));
    assertThat(changes().additional()).isEqualTo(Map.of("encoder", "none"));
  }

  @Test
  void aNewRunDoesNotStateWhatTheUserHasLeftToTheMaster() {
    form.forgetParent();
    form.useDefaults(SampleOptions.planned(), 0);
    ModelOption cnn = ModelOption.of(ModelType.CNN);
    form.choose(cnn);
    form.fitDefaults(cnn, form.defaultsOf(cnn).with(HyperparameterCatalog.MIRROR, true));

    TaskRequest untouched = form.requests().request("x");
    form.additional().typed(HyperparameterCatalog.MIRROR, cnn).set("false");

    assertThat(untouched.additional()).doesNotContainKey("mirror");
    assertThat(untouched.epochs()).isNull();
    assertThat(form.requests().request("x").additional()).containsEntry("mirror", false);
  }

  @Test
  void showsWhatTheMasterChoosesAgainWithoutStatingIt() {
    ModelOption cnn = ModelOption.of(ModelType.CNN);
    form.fillFrom(withHyperparameters("{\"mirror\":true}"), "mnist");
    form.additional().typed(HyperparameterCatalog.OPTIMIZER, cnn).set("sgd");
    form.batchSize().set("7");

    form.cloneEdits()
        .orElseThrow()
        .follow(
            new Hyperparameters(17, 7, 0.04, 1, Map.of("optimizer", "sgd", "weightDecay", 0.5)));

    assertThat(form.epochs().get()).isEqualTo("17");
    assertThat(form.learningRate().get()).isEqualTo("0.04");
    assertThat(form.additional().request(cnn))
        .containsEntry("weightDecay", 0.5)
        .doesNotContainKey("mirror");
    assertThat(changes())
        .isEqualTo(
            new CloneRequest(
                null,
                null,
                null,
                7,
                null,
                null,
                null,
                "x",
                null,
                null,
                Map.of("optimizer", "sgd")));

    form.additional().typed(HyperparameterCatalog.MIRROR, cnn).set("true");

    assertThat(changes().additional())
        .as("the parent's value is an edit now")
        .containsEntry("mirror", true);
  }
}
