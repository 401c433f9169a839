package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.assessment.PairedComparison.History;
import io.trainyard.engine.assessment.StoredPredictions.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PairedComparisonTest {
  private static final int TRIALS = 400;
  private final Random random = new Random(5);

  @Test
  void countsWhatWasFixedAndBroken() {
    Improvement found =
        compare(classes(100, at -> at < 14), classes(100, at -> at == 0 || at == 99));

    assertThat(found.sentence())
        .isEqualTo(
            "The change helped: 13 answers became right and 1 became wrong (+12 %). Both models were tested on the same 100 items, with the newest labels.");
    assertThat(found.low()).isCloseTo(0.12 - 1.96 * Math.sqrt(1.5 * 14) / 100, within(1e-9));
    assertThat(compare(classes(100, at -> at < 2), classes(100, at -> at < 14)).outcome())
        .isEqualTo(Improvement.WORSE);
  }

  @Test
  void fourFixedItemsProveNothingAndNineteenItemsAreTooFew() {
    assertThat(compare(classes(150, at -> at < 4), classes(150, at -> false)).outcome())
        .isEqualTo(Improvement.WITHIN_NOISE);
    Improvement few = compare(classes(19, at -> true), classes(150, at -> false));
    assertThat(few.outcome()).isEqualTo(Improvement.UNKNOWN);
    assertThat(few.caveats()).containsExactly(Improvement.FEW_SHARED_ITEMS);
  }

  @Test
  void tagsAreScoredByTheirMicroF1AndNumbersByTheirError() {
    Improvement tags =
        compare(
            all(ScoreMetric.F1, List.of(0.0, 1.0), List.of(1.0)),
            all(ScoreMetric.F1, List.of(0.0, 1.0), List.of(0.0, 1.0, 2.0)));
    Improvement none =
        compare(
            all(ScoreMetric.F1, List.of(), List.of()), all(ScoreMetric.F1, List.of(), List.of()));
    Improvement numbers =
        compare(
            all(ScoreMetric.ERROR, List.of(10.0), List.of(12.0)),
            all(ScoreMetric.ERROR, List.of(10.0), List.of(7.0)));

    assertThat(tags.sentence()).startsWith("The change helped: the F1 changes by +13 %");
    assertThat(none.outcome()).isEqualTo(Improvement.WITHIN_NOISE);
    assertThat(numbers.sentence())
        .startsWith("The change made the model worse: the error changes by +1 (");
  }

  @ParameterizedTest
  @EnumSource(names = {"ACCURACY", "F1", "ERROR"})
  void equalModelsAreRarelyToldApartAndABetterOneIsFound(ScoreMetric metric) {
    for (int[] size : new int[][] {{30, 1}, {150, 1}, {200, 20}}) {
      assertThat(
              trials(() ->
                  compare(
                      drawn(metric, size[0], size[1], 0.2), drawn(metric, size[0], size[1], 0.2))))
          .filteredOn(found -> !found.outcome().equals(Improvement.WITHIN_NOISE))
          .hasSizeLessThan(TRIALS / 30);
    }
    assertThat(trials(() -> compare(drawn(metric, 300, 1, 0.25), drawn(metric, 300, 1, 0.1))))
        .filteredOn(found -> found.outcome().equals(Improvement.BETTER))
        .hasSizeGreaterThan(TRIALS * 9 / 10);
  }

  @ParameterizedTest
  @EnumSource(names = {"ACCURACY", "F1", "ERROR"})
  void changingOnlyMistakesIsSaidAndDoesNotMakeAnEqualModelWorse(ScoreMetric metric) {
    List<Improvement> all =
        trials(() -> afterChanging(metric, answer -> !answer.label().equals(answer.answer())));

    assertThat(all).allMatch(found -> found.caveats().equals(List.of(Improvement.ONLY_MISTAKES)));
    assertThat(all)
        .filteredOn(found -> !found.outcome().equals(Improvement.WITHIN_NOISE))
        .hasSizeLessThan(TRIALS / 30);
    assertThat(trials(() -> afterChanging(metric, answer -> answer.position() % 10 == 0)))
        .allMatch(found -> found.caveats().isEmpty());
  }

  @Test
  void theEarlierModelIsScoredByTheCorrectedLabels() {
    List<Entry> corrected = new ArrayList<>(classes(50, at -> false).answers());
    corrected.set(0, new Entry(0, 0, List.of(1.0), List.of(1.0), null));

    Improvement found =
        compare(classes(50, at -> at == 0), new StoredPredictions(ScoreMetric.ACCURACY, corrected));

    assertThat(found.before()).isEqualTo(ScoreMetric.ACCURACY.of(1));
    assertThat(found.caveats()).containsExactly(Improvement.ONLY_MISTAKES);
  }

  @Test
  void aGainAfterAcceptingTheModelsPredictionsCountsOnlyOnItemsThatStayApart() {
    StoredPredictions before = classes(400, at -> at < 120 || at >= 370);
    StoredPredictions after = relabelled(classes(400, at -> at < 120), 50);

    Improvement found = compare(before, after);

    assertThat(found.fixed()).isEqualTo(30);
    assertThat(found.outcome()).isEqualTo(Improvement.WITHIN_NOISE);
    assertThat(found.caveats()).containsExactly(Improvement.ONLY_MISTAKES, Improvement.OWN_ANSWERS);
    assertThat(
            compare(before, after, new History(List.of(), at -> false, at -> at >= 300)).outcome())
        .isEqualTo(Improvement.BETTER);
  }

  @Test
  void correctingWhatTheModelWasTrainedOnHelpsUnlessAnotherModelSuggestedIt() {
    StoredPredictions before = classes(400, at -> false);
    StoredPredictions other = classes(400, at -> at < 50);
    StoredPredictions after = relabelled(other, 50);

    assertThat(compare(before, after).outcome()).isEqualTo(Improvement.BETTER);
    assertThat(
            compare(before, after, new History(List.of(other), at -> false, at -> false)).caveats())
        .containsExactly(Improvement.OWN_ANSWERS);
  }

  @Test
  void addedItemsHelpUnlessTheyAreAsEasyAsAModelsOwnPredictions() {
    StoredPredictions before = classes(400, at -> at % 5 < 2);
    History added = new History(List.of(), at -> at >= 400, at -> false);

    assertThat(compare(before, classes(800, at -> at % 5 == 0), added).outcome())
        .isEqualTo(Improvement.BETTER);
    assertThat(compare(before, classes(800, at -> at < 400 && at % 5 == 0), added).outcome())
        .isEqualTo(Improvement.WITHIN_NOISE);
  }

  /** The first items get the model's answer as their label. */
  private static StoredPredictions relabelled(StoredPredictions model, int items) {
    return new StoredPredictions(
        model.metric(),
        model.answers().stream()
            .map(answer ->
                answer.position() < items
                    ? new Entry(
                        answer.position(), answer.group(), answer.answer(), answer.answer(), null)
                    : answer)
            .toList());
  }

  @Test
  void predictionsAreReadAsTheyWereWritten() throws IOException {
    for (ScoreMetric metric : List.of(ScoreMetric.F1, ScoreMetric.ERROR)) {
      StoredPredictions answers = drawn(metric, 500, 3, 0.5);
      assertThat(StoredPredictions.read(answers.bytes())).isEqualTo(answers);
    }
  }

  /** Leaves out items, and compares with an equal model. */
  private Improvement afterChanging(ScoreMetric metric, Predicate<Entry> leftOut) {
    StoredPredictions before = drawn(metric, 300, 1, 0.1);
    IntPredicate stays = at -> !leftOut.test(before.answers().get(at));
    List<Entry> after =
        drawn(metric, 300, 1, 0.1).answers().stream()
            .filter(answer -> stays.test(answer.position()))
            .toList();
    return compare(
        before.remapped(at -> stays.test(at) ? at : -1, index -> index),
        new StoredPredictions(metric, after));
  }

  /** A model that is wrong on whole groups. */
  private StoredPredictions drawn(ScoreMetric metric, int items, int groupSize, double wrong) {
    double[] luck = random.doubles(items).toArray();
    List<Entry> answers = new ArrayList<>();
    for (int at = 0; at < items; at++) {
      List<Double> label =
          metric == ScoreMetric.F1 && at % 2 == 0 ? List.of(0.0, 2.0) : List.of(0.0);
      double other = metric == ScoreMetric.ERROR ? 1 + random.nextDouble() : 1;
      answers.add(
          new Entry(
              at,
              at / groupSize,
              label,
              luck[at / groupSize] < wrong ? List.of(other) : label,
              null));
    }
    return new StoredPredictions(metric, answers);
  }

  private static List<Improvement> trials(Supplier<Improvement> one) {
    return Stream.generate(one).limit(TRIALS).toList();
  }

  private static StoredPredictions classes(int items, IntPredicate wrong) {
    return new StoredPredictions(
        ScoreMetric.ACCURACY,
        IntStream.range(0, items)
            .mapToObj(
                at -> new Entry(at, at, List.of(0.0), List.of(wrong.test(at) ? 1.0 : 0.0), null))
            .toList());
  }

  private static StoredPredictions all(
      ScoreMetric metric, List<Double> label, List<Double> answer) {
    return new StoredPredictions(
        metric,
        IntStream.range(0, 40).mapToObj(at -> new Entry(at, at, label, answer, null)).toList());
  }

  private static Improvement compare(StoredPredictions before, StoredPredictions after) {
    return compare(before, after, History.NONE);
  }

  private static Improvement compare(
      StoredPredictions before, StoredPredictions after, History history) {
    return new PairedComparison(before, after, history).improvement("run", List.of());
  }
}
