package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.SettingChange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingChangeTextsTest {
  private final SettingChangeTexts german =
      new SettingChangeTexts(new Translations(Language.GERMAN));

  @Test
  void wordsNamesAndValuesInTheLanguage() {
    assertThat(
            german.of(
                List.of(
                    new SettingChange("learningRate", "0.00002", "0.001"),
                    new SettingChange("model", "CNN", "MLP"))))
        .isEqualTo("Lernrate: 0,00002 → 0,001 · Modell: CNN → MLP");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dense 8, tanh, dense 8, tanh | dense 8, relu, dense 8, relu | 2 × tanh → 2 × relu
          residual(dense 8, relu)      | residual(dense 8, batchnorm, relu) | + batchnorm
          dense 8, relu, dropout 0.5   | dense 8, relu                | − dropout 0.5
          dense 8, dense 4             | dense 4, dense 8             | dense 8, dense 4 → dense 4, dense 8
          auto                         | dense 8, dense 8             | auto → dense 8, dense 8
          """)
  void namesOnlyTheLayersThatDiffer(String before, String after, String expected) {
    assertThat(german.of(List.of(new SettingChange("layers", before, after))))
        .isEqualTo("Schichten: " + expected);
  }
}
