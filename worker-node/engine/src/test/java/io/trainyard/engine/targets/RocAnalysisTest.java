package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.data.item.Split;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RocAnalysisTest {

  private static final List<String> NAMES = List.of("first", "second");

  @Test
  void theRarerSecondClassIsFoundFromTheThresholdOn() {
    ThresholdCurve curve = curve(new double[] {0.125, 0.25, 0.5}, new double[] {0.375, 0.75});

    assertThat(curve.positive()).isEqualTo("second");
    assertThat(curve.rocArea()).isCloseTo(5 / 6.0, within(1e-9));
    assertThat(curve.averagePrecision()).isCloseTo((1 + 2 / 3.0) / 2, within(1e-9));
    assertThat(curve.points())
        .contains(new ThresholdCurve.Point(0.5, 0.5, 0.5, 1 / 3.0, 0.6))
        .startsWith(new ThresholdCurve.Point(0, 0.4, 1, 1, 0.4))
        .endsWith(new ThresholdCurve.Point(1, 1, 0, 0, 0.6));
  }

  @Test
  void aRarerFirstClassIsFoundBelowTheThreshold() {
    ThresholdCurve curve = curve(new double[] {0.25, 0.625}, new double[] {0.5, 0.75, 0.875});

    assertThat(List.of(curve.positive(), curve.thresholdClass())).isEqualTo(NAMES);
    assertThat(curve.averagePrecision()).isCloseTo((1 + 2 / 3.0) / 2, within(1e-9));
    assertThat(curve.points())
        .contains(
            new ThresholdCurve.Point(0.5, 1, 0.5, 0, 0.8),
            new ThresholdCurve.Point(0.7, 2 / 3.0, 1, 1 / 3.0, 0.8));
  }

  @Test
  void equalProbabilitiesAreGuessing() {
    ThresholdCurve curve = curve(new double[] {0.25, 0.25, 0.25}, new double[] {0.25});

    assertThat(List.of(curve.rocArea(), curve.averagePrecision())).containsExactly(0.5, 0.25);
  }

  @Test
  void aClassWithoutItemsHasNoCurve() {
    assertThat(RocAnalysis.curve(List.of(answer(0, 0.25)), NAMES)).isNull();
  }

  /** Takes the probabilities of the second class for the items of each class. */
  private static ThresholdCurve curve(double[] ofFirst, double[] ofSecond) {
    Stream<ScoredPrediction.ClassPrediction> answers =
        Stream.concat(
            Arrays.stream(ofFirst).mapToObj(score -> answer(0, score)),
            Arrays.stream(ofSecond).mapToObj(score -> answer(1, score)));
    return Objects.requireNonNull(RocAnalysis.curve(answers.toList(), NAMES));
  }

  private static ScoredPrediction.ClassPrediction answer(int actual, double second) {
    return new ScoredPrediction.ClassPrediction(
        new ItemPosition(Split.TEST, 0),
        actual,
        second > 0.5 ? 1 : 0,
        (float) Math.max(second, 1 - second),
        (float) (actual == 1 ? second : 1 - second));
  }
}
