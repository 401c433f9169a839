package io.trainyard.cli.compare;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.Ranking;
import java.util.List;
import java.util.stream.Stream;

/** Says which of the compared runs is best, and whether that may be chance. */
final class BestRunSentence {

  private BestRunSentence() {}

  static String of(Ranking ranking, Comparison comparison) {
    String best = name(ranking.best(), comparison);
    List<String> close = ranking.withinNoise().stream().map(run -> name(run, comparison)).toList();
    String items = QuantityFormat.count(ranking.best().estimate().items(), "held-out item");
    return close.isEmpty()
        ? "On the same %s, run %s is best, by more than noise.".formatted(items, best)
        : "On the same %s, no run is clearly best: the lead of %s over %s is within the noise."
            .formatted(items, best, Words.all(close, "and"));
  }

  /** Runs can share a name. */
  private static String name(Ranking.Place run, Comparison comparison) {
    return comparison.outcomes().stream()
        .filter(one -> one.runId().equals(run.runId()))
        .flatMap(one -> Stream.ofNullable(one.name()))
        .filter(
            name ->
                comparison.outcomes().stream().filter(one -> name.equals(one.name())).count() == 1)
        .map(Words::printable)
        .findFirst()
        .orElse(run.runId());
  }
}
