package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdditionalSettingsTest {
  private final Translations german = new Translations(Language.GERMAN);
  private final AdditionalSettings settings =
      new AdditionalSettings(new HyperparameterTexts(german), ModelOptions.UNKNOWN::defaultsOf);

  private void type(HyperparameterDefinition<?> one, String text) {
    settings.typed(one, ModelOption.of(ModelType.MLP)).set(text);
  }

  @Test
  void requestsOnlyChangedValues() {
    type(HyperparameterCatalog.DROPOUT, "0,25");
    type(HyperparameterCatalog.WEIGHT_DECAY, "0");
    type(HyperparameterCatalog.UNITS, "512, 256");

    assertThat(settings.request(ModelOption.of(ModelType.MLP))).isEqualTo(Map.of("dropout", 0.25));
  }

  @Test
  void saysWhichValuesAreAllowed() {
    type(HyperparameterCatalog.DROPOUT, "7");

    assertThat(settings.firstError(ModelOption.of(ModelType.MLP)).orElseThrow().text(german))
        .isEqualTo("Geben Sie eine Zahl von 0 bis 0,9 ein.");
    assertThat(settings.value(HyperparameterCatalog.DROPOUT, ModelOption.of(ModelType.MLP)))
        .isZero();
  }

  @Test
  void eachModelTypeHasItsOwnUnits() {
    type(HyperparameterCatalog.UNITS, "64");
    type(HyperparameterCatalog.DROPOUT, "0.5");

    assertThat(settings.request(ModelOption.of(ModelType.MLP)))
        .isEqualTo(Map.of("units", List.of(64), "dropout", 0.5));
    assertThat(settings.request(ModelOption.of(ModelType.LSTM))).isEqualTo(Map.of("dropout", 0.5));
  }

  @Test
  void ignoresInputThatTheDatasetDoesNotAllow() {
    type(HyperparameterCatalog.SHIFT, "0.1");
    type(HyperparameterCatalog.ROTATION, "wrong");
    type(HyperparameterCatalog.PATIENCE, "3");

    settings.use(SampleOptions.table(), List.of(), null);
    assertThat(settings.firstError(ModelOption.of(ModelType.MLP))).isEmpty();
    assertThat(settings.request(ModelOption.of(ModelType.MLP))).isEqualTo(Map.of("patience", 3L));
  }

  @Test
  void ownLayersTakeThePlaceOfUnits() {
    type(HyperparameterCatalog.UNITS, "64");

    type(HyperparameterCatalog.LAYERS, "dense 8");

    assertThat(settings.offered(ModelOption.of(ModelType.MLP)))
        .doesNotContain(HyperparameterCatalog.UNITS);
    assertThat(settings.request(ModelOption.of(ModelType.MLP))).containsOnlyKeys("layers");
  }

  @Test
  void batchNormLeavesNoChoiceOfTheGradient() {
    type(HyperparameterCatalog.LAYERS, "dense 8");
    assertThat(settings.offered(ModelOption.of(ModelType.MLP)))
        .contains(HyperparameterCatalog.GRADIENT);

    type(HyperparameterCatalog.LAYERS, "dense 8, batchnorm");

    assertThat(settings.offered(ModelOption.of(ModelType.MLP)))
        .doesNotContain(HyperparameterCatalog.GRADIENT);
  }

  @Test
  void statesTheModelTypesDefaultIfTheDatasetHasAnother() {
    Hyperparameters mirrored = new Hyperparameters(1, 8, 0.1, 1, Map.of("mirror", true));
    AdditionalSettings photos =
        new AdditionalSettings(new HyperparameterTexts(german), model -> mirrored);
    assertThat(photos.request(ModelOption.of(ModelType.CNN))).isEqualTo(Map.of("mirror", true));

    photos.typed(HyperparameterCatalog.MIRROR, ModelOption.of(ModelType.CNN)).set("false");

    assertThat(photos.request(ModelOption.of(ModelType.CNN))).isEqualTo(Map.of("mirror", false));
  }

  @Test
  void showsTheSettingsOfARunInTheLanguageOfTheWindow() {
    type(HyperparameterCatalog.PATIENCE, "3");

    settings.fill(
        Map.of("dropout", 0.2, "units", List.of(64, 32), "newer", 1),
        ModelOption.of(ModelType.MLP));

    assertThat(settings.typed(HyperparameterCatalog.DROPOUT, ModelOption.of(ModelType.MLP)).get())
        .isEqualTo("0,2");
    assertThat(settings.request(ModelOption.of(ModelType.MLP)))
        .isEqualTo(Map.of("dropout", 0.2, "units", List.of(64, 32)));
  }

  @Test
  void suggestsAugmentationForPhotosUntilItIsEntered() {
    assertThat(settings.suggestions(ModelOption.of(ModelType.CNN))).isEmpty();
    settings.use(SampleOptions.photos(), List.of(), null);
    Map<String, Object> suggested = settings.suggestions(ModelOption.of(ModelType.CNN));
    assertThat(suggested).containsEntry("shift", 0.1);
    settings.typed(HyperparameterCatalog.DROPOUT, ModelOption.of(ModelType.CNN)).set("0.5");

    settings.set(suggested, ModelOption.of(ModelType.CNN));

    assertThat(settings.request(ModelOption.of(ModelType.CNN)))
        .containsAllEntriesOf(suggested)
        .containsKey("dropout");
    assertThat(settings.suggestions(ModelOption.of(ModelType.CNN))).isEmpty();
  }
}
