package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.ApplicableSettings;
import io.trainyard.contract.run.ModelType;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingApplicabilityTest {
  private static final TrainingData PHOTOS = ExampleData.pictures(2000, 64, 3);

  @Test
  void photosHaveAugmentationAndNoTrees() {
    assertThat(of(PHOTOS, ModelType.MLP, Encoder.NONE, false).keys())
        .contains(
            "units",
            "layers",
            "mirror",
            "mirrorAveraging",
            "gradient",
            "labelSmoothing",
            "clipNorm")
        .doesNotContain("trees", "recipe", "answer", "encoder", "fineTune", "filters");
    assertThat(of(PHOTOS, ModelType.CNN, Encoder.NONE, false).keys())
        .contains("units", "filters", "layers");
  }

  @Test
  void aFrozenEncoderNeitherAugmentsNorSamples() {
    assertThat(of(PHOTOS, ModelType.MLP, "dinov2-small", false).keys())
        .contains("encoder", "fineTune", "folds", "dropout")
        .doesNotContain("mirror", "mirrorAveraging", "gradient", "trees");
  }

  @Test
  void fineTuningHasFewerSettingsAndOptions() {
    ApplicableSettings tuning = of(PHOTOS, ModelType.MLP, "dinov2-small", true);

    assertThat(tuning.keys())
        .contains("encoder", "gradient")
        .doesNotContain("folds", "dropout", "layers", "clipNorm");
    assertThat(tuning.options()).containsEntry("optimizer", List.of("adam", "adamw", "sgd"));
  }

  @Test
  void aTableHasOnlyAnMlpWithTrees() {
    TrainingData table = ExampleData.table(500);

    assertThat(SettingApplicability.of(table)).hasSize(1);
    assertThat(of(table, ModelType.MLP, Encoder.NONE, false).keys())
        .contains("trees", "recipe", "classWeights", "patience", "keep")
        .doesNotContain("shift", "gradient", "answer");
  }

  @Test
  void aForecastHasAnEncoderButNoFolds() {
    assertThat(of(ExampleData.forecast(), ModelType.MLP, "chronos-2", false).keys())
        .contains("encoder", "units")
        .doesNotContain("folds", "answer", "fineTune");
  }

  private static ApplicableSettings of(
      TrainingData data, ModelType model, String encoder, boolean fineTune) {
    return SettingApplicability.of(data).stream()
        .filter(way ->
            way.model() == model && way.encoder().equals(encoder) && way.fineTune() == fineTune)
        .findFirst()
        .orElseThrow();
  }
}
