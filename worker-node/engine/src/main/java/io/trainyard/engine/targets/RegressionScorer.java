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

/** Judges the answers of a model that predicts a number. */
record RegressionScorer(RegressionTarget target, Calibration calibration) implements Scorer {

  private static final int MAX_POINTS = 500;

  /**
   * A label is doubtful if its residual is so many times the one that a tenth exceed: five
   * deviations of normal errors. The median would be near 0 for a label that mostly is.
   */
  private static final double DOUBTFUL_RESIDUAL = 3;

  /** The model can tell a label if it leaves at most this share of the residual of guessing. */
  private static final double EXPLAINED = 0.5;

  @Override
  public NumberPrediction score(ItemPosition position, double[] label, float[] outputs) {
    double predicted = target.loss().scaling().valueOf(calibration.apply(outputs)[0]);
    return new NumberPrediction(position, label[0], predicted, target.loss().distance(predicted, label[0]));
  }

  @Override
  public double labelDistance(double[] label, double[] other) {
    return Math.abs(other[0] - label[0]);
  }

  /** The mean absolute error, RMSE and R². The baseline always answers with the {@link #guess}. */
  @Override
  public Estimate estimate(List<ScoredPrediction> answers, double independentItems) {
    List<NumberPrediction> all = own(answers);
    double mean = average(all, NumberPrediction::actual);
    double variance = average(all, answer -> (answer.actual() - mean) * (answer.actual() - mean));
    double squared = average(all, answer -> answer.error() * answer.error());
    double guess = guess(answers);
    boolean varies = all.stream().anyMatch(answer -> answer.actual() != all.get(0).actual());
    NumberErrors errors =
        new NumberErrors(
            all.size(),
            average(all, NumberPrediction::error),
            Math.sqrt(squared),
            varies && variance > 0 ? 1 - squared / variance : null,
            average(all, item -> NaiveBaseline.error(guess, item.actual())),
            List.of());
    return Estimate.ofErrors(errors, independentItems);
  }

  @Override
  public double squaredErrorOfMistake(double meanError) {
    return meanError == 0 ? 1 : meanError * meanError;
  }

  @Override
  public Gain ensembleGain(ItemPosition position, double[] label, List<float[]> members) {
    double error = average(members, outputs -> score(position, label, outputs).error());
    return new Gain(error - score(position, label, Vectors.mean(members)).error(), error);
  }

  /** A paired test against the {@link #guess}. */
  @Override
  public boolean beatsChance(List<ScoredPrediction> answers) {
    double guess = guess(answers);
    ToDoubleFunction<NumberPrediction> gain =
        target.deviance().isPresent()
            ? item ->
                Math.pow(target.loss().distance(guess, item.actual()), 2)
                    - Math.pow(item.residual(), 2)
            : item -> NaiveBaseline.error(guess, item.actual()) - item.error();
    return SampleMean.of(own(answers).stream().mapToDouble(gain)).isSignificantlyPositive();
  }

  @Override
  public Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> answers) {
    return largestFirst(answers, NumberPrediction::error).map(ScoredPrediction.class::cast);
  }

  @Override
  public Stream<ScoredPrediction> doubtfulLabels(List<ScoredPrediction> answers, List<ScoredPrediction> heldOut) {
    double usual = exceededByOneIn(10, heldOut, NumberPrediction::residual);
    double guess = guess(heldOut);
    boolean explained =
        usual
            <= EXPLAINED
                * exceededByOneIn(
                    10, heldOut, item -> target.loss().distance(guess, item.actual()));
    // An uncertain outcome can have a long tail, so only a number far beyond that tail counts.
    double limit =
        DOUBTFUL_RESIDUAL * (explained ? usual : exceededByOneIn(100, heldOut, NumberPrediction::residual));
    return largestFirst(answers, NumberPrediction::residual)
        .filter(answer -> answer.residual() > limit)
        .map(ScoredPrediction.class::cast);
  }

  private static double exceededByOneIn(
      int many, List<ScoredPrediction> answers, ToDoubleFunction<NumberPrediction> size) {
    double[] sizes = own(answers).stream().mapToDouble(size).sorted().toArray();
    return sizes[Math.max(0, sizes.length - 1 - Math.max(1, sizes.length / many))];
  }

  @Override
  public AssessedItem describe(ScoredPrediction answer, List<AssessedItem.Place> similar) {
    NumberPrediction one = (NumberPrediction) answer;
    String predicted = Words.answer(one.predicted(), one.actual());
    return new AssessedItem(
        one.position().place(), target.label().textOf(one.actual()), predicted, null, similar);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double learnedError, double heldOutError) {
    return Optional.of(
        FindingCode.OVERFITTING_NUMBERS.with(
            remedy, twoDigits(learnedError), twoDigits(heldOutError)));
  }

  /** Evenly drawn. */
  @Override
  public List<NumberErrors.Point> scatterPoints(List<ScoredPrediction> answers) {
    List<NumberPrediction> all = own(answers);
    int count = Math.min(MAX_POINTS, all.size());
    return IntStream.range(0, count)
        .mapToObj(i -> all.get((int) ((long) i * all.size() / count)))
        .map(answer -> new NumberErrors.Point(answer.actual(), answer.predicted()))
        .toList();
  }

  /** The median of the training, or the mean as the only guess that also adds up. */
  private double guess(List<ScoredPrediction> answers) {
    return target.deviance().isPresent()
        ? average(own(answers), NumberPrediction::actual)
        : target.label().median();
  }

  private static Stream<NumberPrediction> largestFirst(
      List<ScoredPrediction> answers, ToDoubleFunction<NumberPrediction> size) {
    return own(answers).stream()
        .sorted(
            Comparator.comparingDouble(size)
                .reversed()
                .thenComparing(ScoredPrediction::position, ItemPosition.IN_ORDER));
  }

  private static List<NumberPrediction> own(List<ScoredPrediction> answers) {
    return answers.stream().map(NumberPrediction.class::cast).toList();
  }

  private static <T> double average(List<T> all, ToDoubleFunction<T> value) {
    return all.stream().mapToDouble(value).average().orElseThrow();
  }

  private static double twoDigits(double value) {
    return new BigDecimal(value, new MathContext(2)).doubleValue();
  }
}
