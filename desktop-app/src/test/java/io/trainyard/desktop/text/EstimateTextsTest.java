package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import org.junit.jupiter.api.Test;

class EstimateTextsTest {
  private final EstimateTexts english = new EstimateTexts(new Translations(Language.ENGLISH));
  private final EstimateTexts german = new EstimateTexts(new Translations(Language.GERMAN));

  @Test
  void listsShowTheRoundedEstimateOrElseTheTestScore() {
    Estimate error = new Estimate("error", 12_437, 11_000, 14_000, 41_000, 300, null, null);

    assertThat(english.figure(error, null)).isEqualTo("error 12,400");
    assertThat(german.figure(error, null)).isEqualTo("Fehler 12.400");
    assertThat(english.figure(null, ScoreMetric.ACCURACY.of(0.5))).isEqualTo("50.00 %");
  }

  @Test
  void theVerdictIsThatOfTheCommandLine() {
    for (Estimate estimate :
        List.of(
            Estimate.ofAccuracy(0.9893, 0.1135, 10_000, 10_000),
            new Estimate("error", 12_400, 11_000, 14_000, 41_000, 300, null, null))) {
      assertThat(english.expectation(estimate) + " " + english.baseline(estimate))
          .isEqualTo(estimate.sentence());
    }
  }

  @Test
  void anUnknownFindingKeepsItsText() {
    assertThat(german.finding(new Finding("NEWER", List.of(), "Do this.", Remedy.inspect())))
        .isEqualTo("Do this.");
    assertThat(
            german.finding(
                new Finding("TOO_FEW_EPOCHS", List.of("a", "b"), "Do that.", Remedy.inspect())))
        .isEqualTo("Do that.");
  }
}
