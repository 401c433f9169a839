package io.trainyard.engine.tags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.score.TagRates;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.PlattScaling;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MultiLabelTargetTest {
  private static final MultiLabelTarget TWO = new MultiLabelTarget(2);
  private static final Scorer JUDGE = TWO.scorer(List.of("red", "big"), Calibration.NONE);

  private static ScoredPrediction answer(int red, int big, float... outputs) {
    return JUDGE.score(new ItemPosition(Split.TEST, 0), new double[] {red, big}, outputs);
  }

  private static HeldOutPrediction held(Split split, int red, int big, float... outputs) {
    return HeldOutPrediction.of(split, 0, new double[] {red, big}, outputs);
  }

  @Test
  void theVerdictCountsTagsOverAllItems() {
    List<ScoredPrediction> answers =
        List.of(answer(1, 1, 1, 0), answer(1, 0, 1, 1), answer(0, 0, 0, 0), answer(1, 0, 0, 0));

    Estimate estimate = JUDGE.estimate(answers, 4);

    assertThat(estimate.tags()).isEqualTo(new TagRates(2 / 3.0, 0.5));
    assertThat(estimate.score()).isEqualTo(ScoreMetric.F1.of(4 / 7.0));
    assertThat(estimate.metric()).as("for released clients").isEqualTo("accuracy");
    assertThat(estimate.sentence())
        .startsWith("Expect about 50 % of the true tags to be found, and 67 % of the given tags")
        .endsWith("Always giving the most frequent tags has an F1 of 75 %.");
    assertThat(
            JUDGE
                .worstMistakes(answers)
                .map(answer -> JUDGE.describe(answer, List.of()).predicted()))
        .containsExactly("red", "red|big", "");
  }

  @Test
  void aSearchConcludesWithTheF1() {
    Estimate estimate = JUDGE.estimate(List.of(answer(1, 0, 1, 0), answer(1, 0, 0, 1)), 2);
    Ranking ranking =
        new Ranking(List.of(new Ranking.Place("a", estimate), new Ranking.Place("b", estimate)));

    assertThat(SearchConclusion.of(ranking, "a", "b", false).sentence())
        .contains("F1 50 % against");
  }

  @Test
  void itemsWithoutAnyTagsGiveAWideInterval() {
    Estimate estimate = JUDGE.estimate(Collections.nCopies(9, answer(0, 0, 0, 0)), 9);

    assertThat(estimate.value()).isZero();
    assertThat(estimate.high()).isGreaterThan(0.5);
  }

  @Test
  void theIntervalHoldsTheTrueF1NineteenTimesInTwenty() {
    Random random = new Random(1);
    int inside = 0;
    for (int round = 0; round < 400; round++) {
      List<ScoredPrediction> answers =
          Stream.generate(() -> random.nextInt(5) > 0 ? answer(1, 1, 1, 1) : answer(1, 1, 0, 0))
              .limit(100)
              .toList();
      Estimate estimate = JUDGE.estimate(answers, 100);
      inside += estimate.low() <= 1.6 / 1.8 && 1.6 / 1.8 <= estimate.high() ? 1 : 0;
    }

    assertThat(inside).isBetween(368, 392);
  }

  @Test
  void namesATagThatIsNeverFoundUnlessItOccursOnce() {
    List<ScoredPrediction> missed = Collections.nCopies(5, answer(1, 1, 1, 0));
    Estimate estimate = JUDGE.estimate(missed, 5);

    assertThat(JUDGE.rareLabelMissed(missed, estimate).orElseThrow().text())
        .contains("\"big\" on any of the 5");
    assertThat(JUDGE.rareLabelMissed(missed.subList(0, 1), estimate)).isEmpty();
  }

  @Test
  void calibrationUndoesPredictionsThatAreOverconfidentAndARareTagSharesIt() {
    Random random = new Random(2);
    List<HeldOutPrediction> answers =
        IntStream.range(0, 4000)
            .mapToObj(item -> {
              double odds = 1.5 * random.nextGaussian();
              int red = random.nextDouble() < PlattScaling.sigmoid(odds) ? 1 : 0;
              return held(
                  Split.TRAINING,
                  red,
                  item == 0 ? 1 : 0,
                  (float) PlattScaling.sigmoid(2 * odds),
                  0);
            })
            .toList();

    Calibration fitted = TWO.calibrate(answers);

    assertThat(fitted.plattScaling(0).slope()).isCloseTo(0.5f, within(0.05f));
    assertThat(fitted.plattScaling(0).threshold()).isBetween(0.25f, 0.48f);
    assertThat(fitted.plattScaling(1).threshold()).isCloseTo(0.38f, within(0.03f));
    assertThat(fitted.apply(new float[] {0, 0})[1]).isLessThan(0.002f);
  }

  @Test
  void testItemsChooseNoThresholdButAreScoredWithIt() {
    HeldOutPrediction validation = held(Split.VALIDATION, 1, 0, 0.9f, 0.1f);
    List<HeldOutPrediction> all = List.of(validation, held(Split.TEST, 1, 1, 0.3f, 0.3f));
    Calibration low =
        Calibration.of(null, null, List.of(new PlattScaling(1, 0, 0.2f), PlattScaling.NONE));

    assertThat(TWO.calibrate(all)).isEqualTo(TWO.calibrate(List.of(validation)));
    assertThat(TWO.calibratedTestResult(TWO.evaluate(all), all, low).score().value())
        .isEqualTo(2 / 3.0);
  }

  @Test
  void aNetworkIsScoredBeforeItIsSureAndCheckpointsKeepTheMetric() throws IOException {
    EvaluationResult result = TWO.evaluate(List.of(held(Split.TEST, 1, 0, 0.3f, 0.03f)));

    assertThat(result.score()).isEqualTo(ScoreMetric.F1.of(1));
    assertThat(Json.read(Json.bytes(result), EvaluationResult.class)).isEqualTo(result);
  }

  @Test
  void anItemIsInTheStratumOfItsRarestTag() {
    double[][] labels = {{1, 0}, {1, 1}, {0, 0}};

    assertThat(TWO.strata(3, item -> labels[item])).containsExactly(0, 1, 2);
  }

  @Test
  void thresholdsThatFitTheHeldOutItemsDoNotFlatterTheF1() {
    MultiLabelTarget target = new MultiLabelTarget(20);
    List<String> names = IntStream.range(0, 20).mapToObj(tag -> "t" + tag).toList();
    Random random = new Random(3);
    double flattery = 0;
    double error = 0;
    for (int round = 0; round < 40; round++) {
      List<HeldOutPrediction> few = weakPredictions(random, 40);
      Scorer scorer =
          target.scorer(names, Calibration.of(null, null, MultiLabelCalibrator.fit(few)));
      double onNewItems = f1(scorer, weakPredictions(random, 1000));
      flattery += (f1(scorer, few) - onNewItems) / 40;
      error += (f1(scorer.crossFitted(few), few) - onNewItems) / 40;
    }

    assertThat(flattery).isGreaterThan(0.02);
    assertThat(error).isCloseTo(0, within(0.015));
  }

  private static double f1(Scorer scorer, List<HeldOutPrediction> items) {
    return scorer
        .estimate(
            items.stream()
                .map(item -> scorer.score(item.position(), item.label(), item.outputs()))
                .toList(),
            items.size())
        .value();
  }

  private static List<HeldOutPrediction> weakPredictions(Random random, int items) {
    List<HeldOutPrediction> predictions = new ArrayList<>();
    for (int item = 0; item < items; item++) {
      double[] label = new double[20];
      float[] outputs = new float[20];
      for (int tag = 0; tag < 20; tag++) {
        label[tag] = random.nextInt(5) == 0 ? 1 : 0;
        outputs[tag] = (float) (0.2 + 0.1 * label[tag] + 0.3 * random.nextDouble());
      }
      predictions.add(HeldOutPrediction.of(Split.TRAINING, item, label, outputs));
    }
    return predictions;
  }
}
