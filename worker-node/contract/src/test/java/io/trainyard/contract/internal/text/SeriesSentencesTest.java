package io.trainyard.contract.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Estimate;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class SeriesSentencesTest {
  private static final ForecastSpan SPAN = new ForecastSpan(14, "day", "week", 16, null);
  private static final SeriesScore NORTH =
      new SeriesScore(
          "north", 121.4, 180.2, 0.0912, new PredictedNumber(18_634.2, 17_211.5, 20_056.9));

  @Test
  void aWideRangeDoesNotRoundTheTotalAway() {
    assertThat(SeriesSentences.PLAIN.range(new PredictedNumber(91.3, 0, 220_000)))
        .isEqualTo("91 (0 to 220,000)");
  }

  @Test
  void aSeriesHasItsErrorAndItsTotalInBothLanguages() {
    SeriesSentences german = new SeriesSentences(Sentences.forWindow(Locale.GERMAN));

    assertThat(SeriesSentences.PLAIN.error(NORTH, SPAN))
        .isEqualTo(
            "Off by about 121 per day (9.1 % of the values). Repeating last week is off by 180.");
    assertThat(SeriesSentences.PLAIN.total(NORTH, SPAN))
        .contains("Total over the next 14 days: 18,600 (17,200 to 20,100).");
    assertThat(german.error(NORTH, SPAN))
        .startsWith("Etwa 121 Abweichung pro Tag (9,1 % der Werte).");
  }

  @Test
  void aVerdictOfTheReleasedVersionKeepsItsWords() {
    assertThat(
            new Estimate(
                    "error", 41, 35, 48, 63, 224, null, null, SPAN, null, null, null, null, null,
                    null, null)
                .sentence())
        .isEqualTo(
            "Expect to be off by about 41 (35 to 48) over the next 14 days. Repeating last week is off by 63.");
  }
}
