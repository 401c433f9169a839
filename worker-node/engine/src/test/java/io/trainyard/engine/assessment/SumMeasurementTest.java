package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.targets.ScoredPrediction.NumberPrediction;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the verdict says about the sums of 1,000 rows. */
class SumMeasurementTest {
  private static final Estimate ERRORS = Estimate.of("error", 450, 420, 490, 480, 1000, null, null);
  private static final NumberLabel CLAIMS = label(0, 0);
  private static final NumberLabel SIGNED = label(-1000, 0);

  /** They add up to 200,000. */
  private static double cost(int row) {
    return row % 5 == 0 ? 1000 : 0;
  }

  private static NumberLabel label(double lowest, double median) {
    return new NumberLabel(
        median,
        new NumberLabel.Levels(-1e6, 1e6, median, 200),
        new NumberLabel.Targets(lowest, 1000, null, 200, 400));
  }

  private static String verdict(
      NumberLabel label,
      String answer,
      IntToDoubleFunction amounts,
      double predicted,
      int heldOut,
      long leftOut) {
    SumMeasurement measurement = new SumMeasurement(RegressionTarget.of(label, answer));
    IntStream.range(0, 1000).mapToDouble(amounts).forEach(measurement::add);
    List<NumberPrediction> answers =
        IntStream.range(0, heldOut)
            .mapToObj(row ->
                new NumberPrediction(
                    new ItemPosition(Split.TEST, row), amounts.applyAsDouble(row), predicted, 0))
            .toList();
    return ERRORS.withSums(measurement.sums(answers, false, leftOut)).sentence();
  }

  private static String expected(NumberLabel label, IntToDoubleFunction amounts, double predicted) {
    return verdict(label, Sums.EXPECTED, amounts, predicted, 1000, 0);
  }

  private static IntToDoubleFunction with(double amount, int at, IntToDoubleFunction others) {
    return row -> row == at ? amount : others.applyAsDouble(row);
  }

  @Test
  void manyZerosAddUp() {
    assertThat(expected(CLAIMS, SumMeasurementTest::cost, 203))
        .endsWith("mean is off by 480. The answers are expected values, so they can be added up.");
  }

  @Test
  void aHugeLossIsNamedAsTheCause() {
    assertThat(expected(CLAIMS, with(86_000, 1, SumMeasurementTest::cost), 203))
        .contains("guessing the mean")
        .endsWith(
            "but their sum is 29 % too low. The reason is that the most extreme amount was clipped to the usual range for training.");
  }

  @Test
  void aHugeLossCountsOnceWhetherItIsHeldOutOrNot() {
    assertThat(
            verdict(CLAIMS, Sums.EXPECTED, with(200_000, 1, SumMeasurementTest::cost), 215, 200, 0))
        .contains("49 % too low");
    assertThat(
            verdict(
                CLAIMS, Sums.EXPECTED, with(200_000, 999, SumMeasurementTest::cost), 200, 200, 0))
        .contains("49 % too low");
  }

  @Test
  void typicalValuesNameTheirShareAndAHugeLoss() {
    assertThat(verdict(CLAIMS, Sums.TYPICAL, SumMeasurementTest::cost, 20, 1000, 0))
        .endsWith("add up to 10 % of the true total.");
    assertThat(
            verdict(CLAIMS, Sums.TYPICAL, with(800_000, 1, SumMeasurementTest::cost), 20, 1000, 0))
        .contains("2 % of the true total", "most extreme amount");
  }

  @Test
  void tellsChanceFromAClearDifference() {
    assertThat(verdict(CLAIMS, Sums.EXPECTED, SumMeasurementTest::cost, 240, 50, 0))
        .contains("20 % too high", "may be chance");
    assertThat(expected(CLAIMS, SumMeasurementTest::cost, 240))
        .contains("20 % too high", "has this bias");
  }

  @Test
  void rowsWithoutAnAmountMayBeZeros() {
    assertThat(verdict(CLAIMS, Sums.EXPECTED, SumMeasurementTest::cost, 200, 1000, 3400))
        .contains("3,400 of 4,400 rows have no amount", "about 4.4 times too high", "--gaps")
        .doesNotContain("can be added up");
    assertThat(verdict(CLAIMS, Sums.EXPECTED, SumMeasurementTest::cost, 200, 1000, 20))
        .endsWith("can be added up.");
  }

  @Test
  void refundsAddUpUnlessOneIsHuge() {
    assertThat(verdict(SIGNED, Sums.TYPICAL, with(-900, 1, SumMeasurementTest::cost), 200, 1000, 0))
        .contains("guessing the median")
        .endsWith("can be added up.");
    assertThat(expected(SIGNED, with(-101_000, 1, SumMeasurementTest::cost), 150))
        .contains("52 % too high", "most extreme amount");
  }

  @Test
  void expectedValuesOfAmountsWithRefundsAreShiftedToTheirMean() {
    List<HeldOutPrediction> low =
        DoubleStream.of(0, 0, 0, -400, 900)
            .mapToObj(amount ->
                HeldOutPrediction.of(Split.TEST, 0, new double[] {amount}, new float[] {-0.4f}))
            .toList();
    Calibration balanced = RegressionTarget.of(SIGNED, Sums.EXPECTED).calibrate(low);

    assertThat(SIGNED.targets().valueOf(balanced.apply(new float[] {-0.4f})[0]))
        .isBetween(99.9, 100.1);
    assertThat(RegressionTarget.of(SIGNED, Sums.TYPICAL).calibrate(low).shift()).isNull();
  }

  @Test
  void aTotalNearZeroOrBelowIsGivenAsAnAmount() {
    assertThat(expected(SIGNED, row -> row % 2 == 0 ? 500 : -500, 12.34))
        .contains("add up to 12,300, and the true amounts to 0.", "nearly cancel");
    assertThat(expected(SIGNED, row -> -cost(row), -100))
        .contains("add up to -100,000, and the true amounts to -200,000.");
  }

  @Test
  void temperaturesGetNoSentenceButOtherNumbersOneAboutAHugeValue() {
    assertThat(verdict(SIGNED, Sums.TYPICAL, row -> row % 2 == 0 ? 11 : -10, 1, 1000, 0))
        .endsWith("off by 480.");
    assertThat(verdict(SIGNED, Sums.TYPICAL, with(500_000, 1, row -> 500), 500, 1000, 0))
        .contains("50 % too low");
  }

  @Test
  void aStoredVerdictFollowsFromItsShare() {
    assertThat(ERRORS.withSums(new Sums(Sums.EXPECTED, 0.71, true, null, null)).sentence())
        .endsWith("but their sum is 29 % too low.");
  }
}
