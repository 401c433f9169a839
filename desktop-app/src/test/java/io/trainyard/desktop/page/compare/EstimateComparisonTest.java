package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import org.junit.jupiter.api.Test;

class EstimateComparisonTest {
  private static final List<String> COLUMNS = List.of("a", "b", "c", "d");

  private final EstimateComparison comparison =
      new EstimateComparison(new Translations(Language.ENGLISH), List.of());

  @Test
  void saysWhichDifferencesAreWithinTheNoise() {
    Ranking ranking = new Ranking(List.of(place("b", 0.9), place("a", 0.88), place("c", 0.6)));

    assertThat(comparison.scores(ranking, COLUMNS).get(1)).isEqualTo("90 % (85 to 94)");
    assertThat(comparison.differences(ranking, COLUMNS))
        .containsExactly("not significant", "best, not significant", "clearly worse", "–");
  }

  @Test
  void namesAClearWinner() {
    Ranking ranking = new Ranking(List.of(place("a", 0.9), place("b", 0.6)));

    assertThat(comparison.differences(ranking, COLUMNS))
        .containsExactly("clearly the best", "clearly worse", "–", "–");
  }

  private static Ranking.Place place(String run, double accuracy) {
    return new Ranking.Place(run, Estimate.ofAccuracy(accuracy, 0.5, 200, 200));
  }
}
