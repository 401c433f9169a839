package io.trainyard.desktop.page.compare;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What compared runs can be expected to score, and whether they differ by more than noise.
 *
 * @param runs in the order of the columns; empty if a run is not known
 */
record EstimateComparison(Translations texts, List<Optional<RunView>> runs) {
  List<String> estimates() {
    EstimateTexts words = new EstimateTexts(texts);
    return runs.stream()
        .map(run -> run.flatMap(EstimateTexts::of).map(words::brief).orElse(LocalFormats.NONE))
        .toList();
  }

  /** How each run stands to the best one of its dataset. */
  List<String> differences() {
    return runs.stream()
        .map(run -> run.flatMap(this::difference).orElse(LocalFormats.NONE))
        .toList();
  }

  private Optional<String> difference(RunView run) {
    List<Estimate> rivals =
        runs.stream()
            .flatMap(Optional::stream)
            .filter(
                other ->
                    Objects.equals(other.datasetId(), run.datasetId())
                        && other.scoreMetric() == run.scoreMetric())
            .flatMap(other -> EstimateTexts.of(other).stream())
            .sorted(Comparator.comparing(Estimate::score, Score.BEST_FIRST))
            .toList();
    return EstimateTexts.of(run)
        .filter(own -> rivals.size() > 1)
        .map(own -> texts.get(standing(own, rivals)));
  }

  private static String standing(Estimate own, List<Estimate> bestFirst) {
    if (own.equals(bestFirst.get(0))) {
      return own.differsFrom(bestFirst.get(1)) ? "compare.clearlyBest" : "compare.bestWithinNoise";
    }
    return own.differsFrom(bestFirst.get(0)) ? "compare.clearlyWorse" : "result.withinNoise";
  }
}
