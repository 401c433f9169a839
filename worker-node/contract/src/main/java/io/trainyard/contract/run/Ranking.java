package io.trainyard.contract.run;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Score;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs of one dataset, judged on the held-out items that they share.
 *
 * @param places at least two, the best first
 */
public record Ranking(List<Place> places) {
  /** A run with its estimate on the shared items. */
  public record Place(String runId, Estimate estimate) {}

  public Ranking {
    places = List.copyOf(places);
  }

  /**
   * Uses the estimates if they rest on the same items, and otherwise the test items. Empty unless
   * two runs can be compared.
   *
   * @param results by run id, with their confusion matrices; of equal ones, the first wins
   */
  public static Optional<Ranking> of(Map<String, RunResult> results) {
    List<Estimate> own =
        results.values().stream().flatMap(result -> estimate(result).stream()).toList();
    boolean same = own.stream().map(Estimate::items).distinct().count() == 1;
    double effect = results.values().stream().mapToDouble(Ranking::designEffect).max().orElse(1);
    List<Place> places =
        results.entrySet().stream()
            .flatMap(run ->
                (same ? estimate(run.getValue()) : ofTest(run.getValue(), effect))
                    .map(estimate -> new Place(run.getKey(), estimate)).stream())
            .sorted(Comparator.comparing(place -> place.estimate().score(), Score.BEST_FIRST))
            .toList();
    return places.size() < 2 || own.stream().map(Estimate::metric).distinct().count() > 1
        ? Optional.empty()
        : Optional.of(new Ranking(places));
  }

  private static Optional<Estimate> estimate(RunResult result) {
    return Optional.ofNullable(result.withEstimate().estimate()).map(Estimate::byNewestLabels);
  }

  private static Optional<Estimate> ofTest(RunResult result, double designEffect) {
    NumberErrors errors = result.testErrors();
    return errors == null
        ? Optional.ofNullable(Estimate.ofConfusion(result.confusion()))
            .map(of ->
                Estimate.ofAccuracy(
                    of.value(), of.baseline(), of.items(), of.items() / designEffect))
        : Optional.ofNullable(errors.estimate())
            .map(of -> Estimate.ofErrors(errors, of.items() / designEffect));
  }

  /** Items of a group count for less. Only an estimate of the test items tells by how much. */
  private static double designEffect(RunResult result) {
    Estimate own = result.estimate();
    return ofTest(result, 1)
        .map(plain ->
            own == null || own.items() != plain.items() || plain.high() == plain.low()
                ? 1
                : Math.pow((own.high() - own.low()) / (plain.high() - plain.low()), 2))
        .filter(effect -> effect > 1)
        .orElse(1.0);
  }

  /** Whether the places rest on the test items alone, given the result of one of the runs. */
  public boolean restsOnTest(RunResult result) {
    return ofTest(result, 1).filter(test -> test.items() == best().estimate().items()).isPresent();
  }

  public Place best() {
    return places.get(0);
  }

  public Optional<Place> find(String runId) {
    return places.stream().filter(place -> place.runId().equals(runId)).findFirst();
  }

  /** Returns the other runs that are not significantly worse than the best one. */
  public List<Place> withinNoise() {
    return places.stream()
        .skip(1)
        .filter(place -> !place.estimate().differsFrom(best().estimate()))
        .toList();
  }
}
