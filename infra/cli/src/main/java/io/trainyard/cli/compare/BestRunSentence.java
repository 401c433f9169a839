package io.trainyard.cli.compare;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which of the compared runs is best, and whether that may be chance. */
final class BestRunSentence {
  private record Judged(String name, Estimate estimate) {}

  private BestRunSentence() {}

  /** Empty unless two runs have an estimate and all of them learned the same dataset. */
  static Optional<String> of(Comparison comparison) {
    List<Judged> ranked =
        comparison.outcomes().stream()
            .flatMap(
                one ->
                    Stream.ofNullable(one.estimate())
                        .map(estimate -> new Judged(name(one, comparison), estimate)))
            .sorted(Comparator.comparing(one -> one.estimate().score(), Score.BEST_FIRST))
            .toList();
    if (comparison.differing().stream().anyMatch(setting -> setting.key() == Setting.Key.DATASET)
        || ranked.size() < 2
        || ranked.stream().map(one -> one.estimate().metric()).distinct().count() > 1) {
      return Optional.empty();
    }
    Judged best = ranked.get(0);
    List<String> close =
        ranked.stream()
            .skip(1)
            .filter(other -> !other.estimate().differsFrom(best.estimate()))
            .map(Judged::name)
            .toList();
    return Optional.of(
        close.isEmpty()
            ? "Run %s is best, by more than noise.".formatted(best.name())
            : "No run is clearly best: the difference between %s and %s is within the noise."
                .formatted(best.name(), Words.all(close, "or")));
  }

  /** Runs can share a name. */
  private static String name(Outcome run, Comparison comparison) {
    String name = run.name();
    return name != null
            && comparison.outcomes().stream().filter(one -> name.equals(one.name())).count() == 1
        ? Words.printable(name)
        : run.runId();
  }
}
