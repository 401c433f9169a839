package io.trainyard.engine.targets;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.targets.JudgedAnswer.OfNumber;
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
record NumberJudge(NumberLabel number) implements Judge {

  private static final int MOST_POINTS = 500;

  /**
   * A label is doubtful if its residual is so many times the one that a tenth exceed: five
   * deviations of normal errors. The median would be near 0 for a label that mostly is.
   */
  private static final double DOUBTFUL_RESIDUAL = 3;

  /** The model can tell a label if it leaves at most this share of the residual of guessing. */
  private static final double EXPLAINED = 0.5;

  @Override
  public OfNumber judge(Position position, double[] label, float[] outputs) {
    NumberLabel.Targets targets = number.targets();
    double predicted = targets.valueOf(outputs[0]);
    double residual = Math.abs(targets.answerFor(predicted) - targets.answerFor(label[0]));
    return new OfNumber(position, label[0], predicted, residual);
  }

  @Override
  public double distance(double[] label, double[] other) {
    return Math.abs(other[0] - label[0]);
  }

  /**
   * The mean absolute error, RMSE and R². The baseline always answers with the training's median.
   */
  @Override
  public Estimate estimate(List<JudgedAnswer> answers, double independentItems) {
    List<OfNumber> all = own(answers);
    double mean = average(all, OfNumber::actual);
    double variance = average(all, one -> (one.actual() - mean) * (one.actual() - mean));
    double squared = average(all, one -> one.error() * one.error());
    boolean varies = all.stream().anyMatch(one -> one.actual() != all.get(0).actual());
    NumberErrors errors =
        new NumberErrors(
            all.size(),
            average(all, OfNumber::error),
            Math.sqrt(squared),
            varies && variance > 0 ? 1 - squared / variance : null,
            average(all, this::errorOfGuessing),
            List.of());
    return Estimate.ofErrors(errors, independentItems);
  }

  @Override
  public double squaredErrorOfBadItem(double meanError) {
    return meanError == 0 ? 1 : meanError * meanError;
  }

  @Override
  public Gain gainOfMean(Position position, double[] label, List<float[]> members) {
    double error = average(members, outputs -> judge(position, label, outputs).error());
    return new Gain(error - judge(position, label, Vectors.mean(members)).error(), error);
  }

  /** A paired test against the median. */
  @Override
  public boolean followsTheLabels(List<JudgedAnswer> answers) {
    return Mean.of(own(answers).stream().mapToDouble(one -> errorOfGuessing(one) - one.error()))
        .isClearlyPositive();
  }

  @Override
  public Stream<JudgedAnswer> worst(List<JudgedAnswer> answers) {
    return largestFirst(answers, OfNumber::error).map(JudgedAnswer.class::cast);
  }

  @Override
  public Stream<JudgedAnswer> doubtful(List<JudgedAnswer> answers, List<JudgedAnswer> heldOut) {
    double usual = exceededByOneIn(10, heldOut, OfNumber::residual);
    boolean explained = usual <= EXPLAINED * exceededByOneIn(10, heldOut, this::residualOfGuessing);
    // An uncertain outcome can have a long tail, so only a number far beyond that tail counts.
    double limit =
        DOUBTFUL_RESIDUAL * (explained ? usual : exceededByOneIn(100, heldOut, OfNumber::residual));
    return largestFirst(answers, OfNumber::residual)
        .filter(one -> one.residual() > limit)
        .map(JudgedAnswer.class::cast);
  }

  private static double exceededByOneIn(
      int many, List<JudgedAnswer> answers, ToDoubleFunction<OfNumber> size) {
    double[] sizes = own(answers).stream().mapToDouble(size).sorted().toArray();
    return sizes[Math.max(0, sizes.length - 1 - Math.max(1, sizes.length / many))];
  }

  private double residualOfGuessing(OfNumber answer) {
    NumberLabel.Targets targets = number.targets();
    return Math.abs(targets.answerFor(answer.actual()) - targets.answerFor(number.median()));
  }

  @Override
  public AssessedItem describe(JudgedAnswer answer, List<AssessedItem.Place> similar) {
    OfNumber one = (OfNumber) answer;
    String predicted = Words.answer(one.predicted(), one.actual());
    return new AssessedItem(
        one.position().place(), number.textOf(one.actual()), predicted, null, similar);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double learnedError, double heldOutError) {
    return Optional.of(
        FindingCode.OVERFITTING_NUMBERS.with(
            remedy, twoDigits(learnedError), twoDigits(heldOutError)));
  }

  /** Evenly drawn. */
  @Override
  public List<NumberErrors.Point> points(List<JudgedAnswer> answers) {
    List<OfNumber> all = own(answers);
    int count = Math.min(MOST_POINTS, all.size());
    return IntStream.range(0, count)
        .mapToObj(i -> all.get((int) ((long) i * all.size() / count)))
        .map(one -> new NumberErrors.Point(one.actual(), one.predicted()))
        .toList();
  }

  private double errorOfGuessing(OfNumber answer) {
    return GuessingBaseline.error(number.median(), answer.actual());
  }

  private static Stream<OfNumber> largestFirst(
      List<JudgedAnswer> answers, ToDoubleFunction<OfNumber> size) {
    return own(answers).stream()
        .sorted(
            Comparator.comparingDouble(size)
                .reversed()
                .thenComparing(JudgedAnswer::position, Position.IN_ORDER));
  }

  private static List<OfNumber> own(List<JudgedAnswer> answers) {
    return answers.stream().map(OfNumber.class::cast).toList();
  }

  private static <T> double average(List<T> all, ToDoubleFunction<T> value) {
    return all.stream().mapToDouble(value).average().orElseThrow();
  }

  private static double twoDigits(double value) {
    return new BigDecimal(value, new MathContext(2)).doubleValue();
  }
}
