package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FineTuningChoiceTest {
  private static final TrainingData PHOTOS = ExampleData.pictures(50_000, 224, 3);
  private final RunSettings settings = new FakeResources().settings();

  @Test
  void textsGetTheRecipeAndTheEncoderOfTheirLanguage() {
    TrainingSpec run = run(ExampleData.table(2000, false), Map.of());
    assertThat(run.hyperparameters().additional())
        .containsEntry("encoder", "multilingual-minilm")
        .containsEntry("optimizer", "adamw")
        .doesNotContainKey("folds");
    assertThat(run.hyperparameters().learningRate()).isEqualTo(0.001);
  }

  @Test
  void manyPhotosGetTheTunableEncoderAndAreToldTheDisk() {
    assertThat(run(PHOTOS, Map.of()).choice())
        .asString()
        .contains("Fine-tuning dinov2-small takes", "19,814 MB");
  }

  @Test
  void theTimeIsKnownForEachEncoderThatFits() {
    assertThat(times(PHOTOS)).containsOnlyKeys("dinov2-small");
    assertThat(times(ExampleData.table(500, true)))
        .containsOnlyKeys("minilm", "multilingual-minilm");
    assertThat(times(ExampleData.table(500))).isEmpty();
    assertThat(times(ExampleData.table(60, true))).as("too few to compare").isEmpty();
  }

  @Test
  void otherEncodersAndDataAreRefused() {
    String encoders = "dinov2-small, minilm, multilingual-minilm";
    for (String encoder : List.of("resnet18", "none")) {
      assertThatThrownBy(() -> run(PHOTOS, Map.of("encoder", encoder)))
          .hasMessageContaining(encoders);
    }
    for (TrainingData data :
        List.of(ExampleData.table(500), ExampleData.forecast(), ExampleData.recordings(500, 50))) {
      assertThatThrownBy(() -> run(data, Map.of())).hasMessageContaining(encoders);
    }
    assertThatThrownBy(() -> run(ExampleData.table(2_000_000, true), Map.of()))
        .hasMessageContaining("1,000,000 items");
    assertThatThrownBy(() -> run(ExampleData.table(60, true), Map.of()))
        .hasMessageContaining("needs 20 validation and test items");
  }

  @Test
  void settingsThatItWouldIgnoreAreRefused() {
    Map.of("folds", 5, "dropout", 0.2, "recipe", "tabular", "layers", "dense 8", "clipNorm", 1)
        .forEach((key, value) ->
            assertThatThrownBy(() -> run(PHOTOS, Map.of(key, value)))
                .hasMessageContaining("does not work with " + key));
    assertThatThrownBy(() -> run(PHOTOS, Map.of("optimizer", "muon")))
        .hasMessageContaining("does not work with muon");
  }

  @Test
  void aSearchIsRefused() {
    TaskRequest common = TaskRequest.ofDataset("data");
    assertThatThrownBy(() ->
            settings.complete(
                null,
                common,
                GivenSettings.ofTrials(common, Map.of("fine-tune", "false,true")),
                PHOTOS))
        .hasMessageContaining("A search cannot");
  }

  private Map<String, Long> times(TrainingData data) {
    return Objects.requireNonNull(settings.defaults(data).expected()).fineTuningSeconds();
  }

  private TrainingSpec run(TrainingData data, Map<String, Object> more) {
    Map<String, Object> given = new HashMap<>(more);
    given.put("fineTune", true);
    TaskRequest request = TaskRequest.ofDataset("data").withAdditional(given);
    TrainingSpec run = settings.complete(null, request, GivenSettings.of(request), data);
    DatasetCompatibility.check(run, data);
    return run;
  }
}
