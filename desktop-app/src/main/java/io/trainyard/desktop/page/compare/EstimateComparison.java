package io.trainyard.desktop.page.compare;

import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What compared runs can be expected to score, and whether they differ by more than noise.
 *
 * @param runs in the order of the columns; empty if a run is not known
 */
record EstimateComparison(Translations texts, List<Optional<RunView>> runs) {
  List<String> estimates() {
    EstimateTexts words = new EstimateTexts(texts);
    return runs.stream()
        .map(run ->
            run.map(RunView::result)
                .map(result -> result.withEstimate().estimate())
                .map(words::brief)
                .orElse(LocalFormats.NONE))
        .toList();
  }

  /** The scores on the items of a ranking; {@code runIds} are those of the columns. */
  List<String> scores(Ranking ranking, List<String> runIds) {
    return cells(ranking, runIds, place -> new EstimateTexts(texts).brief(place.estimate()));
  }

  /** How each run of a ranking stands to the best one. */
  List<String> differences(Ranking ranking, List<String> runIds) {
    return cells(ranking, runIds, place -> texts.get(standing(place, ranking)));
  }

  private static List<String> cells(
      Ranking ranking, List<String> runIds, Function<Ranking.Place, String> text) {
    return runIds.stream().map(id -> ranking.find(id).map(text).orElse(LocalFormats.NONE)).toList();
  }

  private static String standing(Ranking.Place own, Ranking ranking) {
    if (own.equals(ranking.best())) {
      return ranking.withinNoise().isEmpty() ? "compare.clearlyBest" : "compare.bestWithinNoise";
    }
    return ranking.withinNoise().contains(own) ? "result.withinNoise" : "compare.clearlyWorse";
  }
}
