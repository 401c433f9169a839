package io.trainyard.engine.targets;

import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Accumulates the mean absolute error, RMSE, R² and the margin of the prediction interval. It is
 * not thread-safe.
 */
final class RegressionEvaluator implements Evaluator {
  /** The 95th percentile of Student's t for one to eight degrees of freedom. */
  private static final double[] STUDENT_T = {6.31, 2.92, 2.35, 2.13, 2.02, 1.94, 1.89, 1.86};

  private final RegressionTarget target;
  private final DoubleStream.Builder residuals = DoubleStream.builder();
  private final List<NumberErrors.Point> points = new ArrayList<>();
  private long items;
  private double lossSum;
  private double absoluteErrorSum;
  private double squaredErrorSum;
  private double baselineErrorSum;
  private double labelMean;
  private double labelSumOfSquares;

  RegressionEvaluator(RegressionTarget target) {
    this.target = target;
  }

  @Override
  public void add(Batch batch, float[] outputs) {
    for (int item = 0; item < batch.items(); item++) {
      double actual = target.actual(batch, item);
      RegressionLoss lossFunction = target.loss();
      double output = lossFunction.clipOutput(outputs[item]);
      lossSum += lossFunction.loss(output, lossFunction.encode(actual));
      residuals.add(lossFunction.residual(output, actual));
      add(actual, lossFunction.scaling().valueOf(output));
    }
  }

  private void add(double actual, double predicted) {
    items++;
    absoluteErrorSum += Math.abs(predicted - actual);
    squaredErrorSum += (predicted - actual) * (predicted - actual);
    baselineErrorSum += Math.abs(target.label().median() - actual);
    double deviation = actual - labelMean;
    labelMean += deviation / items;
    labelSumOfSquares += deviation * (actual - labelMean);
    // Stored splits are interleaved, so their first items are a fair sample.
    if (points.size() < NumberErrors.MAX_POINTS) {
      points.add(new NumberErrors.Point(actual, predicted));
    }
  }

  /** This can be called only once. */
  @Override
  public EvaluationResult result() {
    long count = Math.max(1, items);
    NumberErrors errors =
        new NumberErrors(
            items,
            absoluteErrorSum / count,
            Math.sqrt(squaredErrorSum / count),
            labelSumOfSquares > 0 ? 1 - squaredErrorSum / labelSumOfSquares : null,
            baselineErrorSum / count,
            points);
    return new EvaluationResult(
        items,
        ScoreMetric.ERROR.of(errors.error()),
        lossSum / count,
        List.of(),
        errors,
        conformalMargin(residuals.build().sorted().toArray()));
  }

  /**
   * Returns the margin of a 90 % prediction interval, by split conformal prediction (Lei et al.,
   * 2018): a new residual is below the k-th smallest of n with probability k / (n + 1). Fewer than
   * nine residuals cannot reach 90 %, so they are assumed to be normally distributed.
   */
  private static double conformalMargin(double[] sortedResiduals) {
    int count = sortedResiduals.length;
    if (count > STUDENT_T.length) {
      return sortedResiduals[(int) Math.ceil(9.0 * (count + 1) / 10) - 1];
    }
    double sumOfSquares = Arrays.stream(sortedResiduals).map(residual -> residual * residual).sum();
    return count == 0
        ? RegressionTarget.BASELINE_MARGIN
        : STUDENT_T[count - 1] * Math.sqrt(sumOfSquares / count);
  }
}
