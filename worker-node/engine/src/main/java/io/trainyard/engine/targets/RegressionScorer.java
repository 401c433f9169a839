package io.trainyard.engine.targets;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.targets.ScoredPrediction.NumberPrediction;
import io.trainyard.engine.vectors.Vectors;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Scores the predictions of a regressor by their mean absolute error. */
record RegressionScorer(RegressionTarget target, Calibration calibration) implements Scorer {

  private static final int MAX_POINTS = 500;

  /**
   * A label is doubtful if its residual is this many times the 90th percentile of all residuals.
   * For normal errors, that is five standard deviations. The median would not do, because it is
   * near 0 for a label that is mostly 0.
   */
  private static final double DOUBTFUL_RESIDUAL_FACTOR = 3;

  /** One in so many residuals exceeds that percentile. */
  private static final int USUAL_ONE_IN = 10;

  /** A label that is hard to predict can have a long tail, so only values far beyond it count. */
  private static final int TAIL_ONE_IN = 100;

  /** A label counts as predictable if the residuals are at most this fraction of the baseline's. */
  private static final double MAX_RELATIVE_RESIDUAL = 0.5;

  @Override
  public NumberPrediction score(ItemPosition position, double[] label, float[] outputs) {
    double predicted = target.loss().scaling().valueOf(calibration.apply(outputs)[0]);
    return new NumberPrediction(
        position, label[0], predicted, target.loss().distance(predicted, label[0]));
  }

  @Override
  public double labelDistance(double[] label, double[] other) {
    return Math.abs(other[0] - label[0]);
  }

  /**
   * Computes the mean absolute error, RMSE and R², and the error of {@link #baselinePrediction}.
   */
  @Override
  public Estimate estimate(List<ScoredPrediction> predictions, double effectiveSampleSize) {
    List<NumberPrediction> all = asNumberPredictions(predictions);
    double mean = average(all, NumberPrediction::actual);
    double variance =
        average(all, prediction -> (prediction.actual() - mean) * (prediction.actual() - mean));
    double meanSquaredError = average(all, prediction -> prediction.error() * prediction.error());
    double baseline = baselinePrediction(predictions);
    boolean varies =
        all.stream().anyMatch(prediction -> prediction.actual() != all.get(0).actual());
    NumberErrors errors =
        new NumberErrors(
            all.size(),
            average(all, NumberPrediction::error),
            Math.sqrt(meanSquaredError),
            varies && variance > 0 ? 1 - meanSquaredError / variance : null,
            average(all, item -> Math.abs(baseline - item.actual())),
            List.of());
    return Estimate.ofErrors(errors, effectiveSampleSize);
  }

  @Override
  public double squaredErrorOfMistake(double meanError) {
    return meanError == 0 ? 1 : meanError * meanError;
  }

  @Override
  public Gain ensembleGain(ItemPosition position, double[] label, List<float[]> memberOutputs) {
    double error = average(memberOutputs, outputs -> score(position, label, outputs).error());
    return new Gain(error - score(position, label, Vectors.mean(memberOutputs)).error(), error);
  }

  /** Runs a paired test against {@link #baselinePrediction}. */
  @Override
  public boolean beatsChance(List<ScoredPrediction> predictions) {
    double baseline = baselinePrediction(predictions);
    ToDoubleFunction<NumberPrediction> gain =
        target.deviance().isPresent()
            ? item ->
                Math.pow(target.loss().distance(baseline, item.actual()), 2)
                    - Math.pow(item.residual(), 2)
            : item -> Math.abs(baseline - item.actual()) - item.error();
    return SampleMean.of(asNumberPredictions(predictions).stream().mapToDouble(gain))
        .isSignificantlyPositive();
  }

  @Override
  public Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> predictions) {
    return largestFirst(predictions, NumberPrediction::error).map(ScoredPrediction.class::cast);
  }

  @Override
  public Stream<ScoredPrediction> doubtfulLabels(
      List<ScoredPrediction> predictions, List<ScoredPrediction> heldOut) {
    double usualResidual = upperQuantile(USUAL_ONE_IN, heldOut, NumberPrediction::residual);
    double baseline = baselinePrediction(heldOut);
    boolean predictable =
        usualResidual
            <= MAX_RELATIVE_RESIDUAL
                * upperQuantile(
                    USUAL_ONE_IN, heldOut, item -> target.loss().distance(baseline, item.actual()));
    double limit =
        DOUBTFUL_RESIDUAL_FACTOR
            * (predictable
                ? usualResidual
                : upperQuantile(TAIL_ONE_IN, heldOut, NumberPrediction::residual));
    return largestFirst(predictions, NumberPrediction::residual)
        .filter(prediction -> prediction.residual() > limit)
        .map(ScoredPrediction.class::cast);
  }

  /** Returns the magnitude that one in {@code oneIn} predictions exceeds. */
  private static double upperQuantile(
      int oneIn, List<ScoredPrediction> predictions, ToDoubleFunction<NumberPrediction> magnitude) {
    double[] magnitudes =
        asNumberPredictions(predictions).stream().mapToDouble(magnitude).sorted().toArray();
    return magnitudes[Math.max(0, magnitudes.length - 1 - Math.max(1, magnitudes.length / oneIn))];
  }

  @Override
  public AssessedItem describe(ScoredPrediction prediction, List<AssessedItem.Place> similar) {
    NumberPrediction numberPrediction = (NumberPrediction) prediction;
    String predicted = Words.answer(numberPrediction.predicted(), numberPrediction.actual());
    return new AssessedItem(
        numberPrediction.position().place(),
        target.label().textOf(numberPrediction.actual()),
        predicted,
        null,
        similar,
        null);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double trainingError, double heldOutError) {
    return Optional.of(
        FindingCode.OVERFITTING_NUMBERS.with(
            remedy, twoDigits(trainingError), twoDigits(heldOutError)));
  }

  /** Samples the predictions at even intervals. */
  @Override
  public List<NumberErrors.Point> scatterPoints(List<ScoredPrediction> predictions) {
    List<NumberPrediction> all = asNumberPredictions(predictions);
    int count = Math.min(MAX_POINTS, all.size());
    return IntStream.range(0, count)
        .mapToObj(i -> all.get((int) ((long) i * all.size() / count)))
        .map(prediction -> new NumberErrors.Point(prediction.actual(), prediction.predicted()))
        .toList();
  }

  /**
   * Returns the median of the training labels. A model of expected values is compared with the mean
   * instead, which is the only constant that adds up to the right total.
   */
  private double baselinePrediction(List<ScoredPrediction> predictions) {
    return target.deviance().isPresent()
        ? average(asNumberPredictions(predictions), NumberPrediction::actual)
        : target.label().median();
  }

  private static Stream<NumberPrediction> largestFirst(
      List<ScoredPrediction> predictions, ToDoubleFunction<NumberPrediction> magnitude) {
    return asNumberPredictions(predictions).stream()
        .sorted(
            Comparator.comparingDouble(magnitude)
                .reversed()
                .thenComparing(ScoredPrediction::position, ItemPosition.IN_ORDER));
  }

  private static List<NumberPrediction> asNumberPredictions(List<ScoredPrediction> predictions) {
    return predictions.stream().map(NumberPrediction.class::cast).toList();
  }

  private static <T> double average(List<T> all, ToDoubleFunction<T> value) {
    return all.stream().mapToDouble(value).average().orElseThrow();
  }

  private static double twoDigits(double value) {
    return new BigDecimal(value, new MathContext(2)).doubleValue();
  }
}
