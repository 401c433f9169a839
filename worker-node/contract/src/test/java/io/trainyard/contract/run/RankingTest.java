package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RankingTest {
  @Test
  void aTrialDoesNotBeatARunWithFoldsBecauseTheTestItemsAreEasy() {
    Ranking ranking = rank(number(2.03, 2.03, 66), number(1.92, 2.23, 398));

    assertThat(ranking.best().runId()).isEqualTo("second");
    assertThat(ranking.places())
        .extracting(place -> place.estimate().value())
        .containsExactly(1.92, 2.03);
    assertThat(ranking.places()).allMatch(place -> place.estimate().items() == 66);
    assertThat(ranking.withinNoise()).extracting(Ranking.Place::runId).containsExactly("first");
  }

  @Test
  void runsWithFoldsShareAllItems() {
    Ranking ranking = rank(number(2.03, 1.5, 398), number(1.92, 2.23, 398));

    assertThat(ranking.best().runId()).isEqualTo("first");
    assertThat(ranking.best().estimate().items()).isEqualTo(398);
    assertThat(ranking.withinNoise()).isEmpty();
  }

  @Test
  void testItemsInGroupsCountForLessInAllRuns() {
    RunResult folds = classes(95, Estimate.ofAccuracy(0.8, 0.5, 1200, 800));

    assertThat(rank(classes(85, Estimate.ofAccuracy(0.85, 0.5, 200, 200)), folds).withinNoise())
        .isEmpty();
    assertThat(rank(classes(85, Estimate.ofAccuracy(0.85, 0.5, 200, 20)), folds).withinNoise())
        .hasSize(1);
  }

  @Test
  void needsTwoRunsWithOneMetric() {
    assertThat(Ranking.of(Map.of("a", classes(85, null)))).isEmpty();
    assertThat(Ranking.of(Map.of("a", classes(85, null), "b", number(2, 2, 66)))).isEmpty();
  }

  private static Ranking rank(RunResult first, RunResult second) {
    return Ranking.of(Map.of("first", first, "second", second)).orElseThrow();
  }

  private static RunResult number(double tested, double estimated, int items) {
    return result(List.of(), errors(tested, 66), errors(estimated, items).estimate());
  }

  private static NumberErrors errors(double error, int items) {
    return new NumberErrors(items, error, 1.4 * error, null, 6.5, List.of());
  }

  private static RunResult classes(int percent, @Nullable Estimate estimate) {
    return result(
        List.of(List.of(percent, 100 - percent), List.of(100 - percent, percent)), null, estimate);
  }

  private static RunResult result(
      List<List<Integer>> confusion, @Nullable NumberErrors errors, @Nullable Estimate estimate) {
    PhaseTimes times = new PhaseTimes(0, 1, 0, 0, 0);
    return new RunResult(
        "m", 1, 1, 9, 90, 0.1, null, 0, 0.2, confusion, 1, times, null, null, null, errors,
        estimate, List.of(), null, List.of());
  }
}
