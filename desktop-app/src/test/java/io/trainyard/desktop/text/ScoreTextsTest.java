package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScoreTextsTest {
  private final Translations english = new Translations(Language.ENGLISH);

  @Test
  void theScoreOfATrialOfADetectorIsNotCalledAnAccuracy() {
    ScoreTexts boxes = new ScoreTexts(new Translations(Language.ENGLISH), ScoreMetric.MAP50);

    assertThat(boxes.value(boxes.ofTrial(ScoreMetric.ACCURACY.of(0.5)))).isEqualTo("50.00 %");
  }

  @Test
  void everyMetricHasAllWords() {
    for (ScoreMetric metric : ScoreMetric.values()) {
      assertThat(List.of("name", "word", "validation", "figure", "test", "testOf", "empty"))
          .map(new ScoreTexts(english, metric)::get)
          .noneMatch(text -> text.startsWith("score."));
    }
  }

  @Test
  void formatsEachMetricInItsOwnWay() {
    assertThat(new ScoreTexts(english, ScoreMetric.ACCURACY).value(0.5)).isEqualTo("50.00 %");
    assertThat(new ScoreTexts(english, ScoreMetric.LOSS).value(12.34)).isEqualTo("12.3");
  }

  @Test
  void namesAScoreThatDoesNotFitTheHeading() {
    ScoreTexts heading = ScoreTexts.usual(new Translations(Language.GERMAN));

    assertThat(heading.value(ScoreMetric.ACCURACY.of(0.5))).isEqualTo("50,00 %");
    assertThat(heading.value(ScoreMetric.LOSS.of(0.5))).isEqualTo("Verlust 0,500");
  }
}
