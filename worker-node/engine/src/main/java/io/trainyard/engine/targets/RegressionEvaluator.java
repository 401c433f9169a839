package io.trainyard.engine.targets;

import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/** Measures how far the predicted numbers are from the true ones. Not thread-safe. */
final class RegressionEvaluator implements Evaluator {
  /** The 95th percentile of Student's t for one to eight degrees of freedom. */
  private static final double[] STUDENT = {6.31, 2.92, 2.35, 2.13, 2.02, 1.94, 1.89, 1.86};

  private final RegressionTarget numbers;
  private final DoubleStream.Builder residuals = DoubleStream.builder();
  private final List<NumberErrors.Point> points = new ArrayList<>();
  private long items;
  private double loss;
  private double absolute;
  private double squares;
  private double baseline;
  private double mean;
  private double variation;

  RegressionEvaluator(RegressionTarget numbers) {
    this.numbers = numbers;
  }

  @Override
  public void add(Batch batch, float[] answers) {
    for (int item = 0; item < batch.items(); item++) {
      double actual = numbers.actual(batch, item);
      RegressionLoss scale = numbers.loss();
      double answer = scale.clipOutput(answers[item]);
      loss += scale.loss(answer, scale.encode(actual));
      residuals.add(scale.residual(answer, actual));
      add(actual, scale.scaling().valueOf(answer));
    }
  }

  private void add(double actual, double predicted) {
    items++;
    absolute += Math.abs(predicted - actual);
    squares += (predicted - actual) * (predicted - actual);
    baseline += Math.abs(numbers.label().median() - actual);
    double fromMean = actual - mean;
    mean += fromMean / items;
    variation += fromMean * (actual - mean);
    // Stored splits are interleaved, so their first items come from all parts.
    if (points.size() < NumberErrors.MAX_POINTS) {
      points.add(new NumberErrors.Point(actual, predicted));
    }
  }

  /** Can be called once. */
  @Override
  public EvaluationResult result() {
    long count = Math.max(1, items);
    NumberErrors errors =
        new NumberErrors(
            items,
            absolute / count,
            Math.sqrt(squares / count),
            variation > 0 ? 1 - squares / variation : null,
            baseline / count,
            points);
    return new EvaluationResult(
        items,
        ScoreMetric.ERROR.of(errors.error()),
        loss / count,
        List.of(),
        errors,
        margin(residuals.build().sorted().toArray()));
  }

  /**
   * Split conformal prediction (Lei et al., 2018): a new residual is below the k-th of n with
   * probability k / (n + 1). Fewer than nine cannot reach 0.9, so they are taken as normally
   * distributed.
   */
  private static double margin(double[] sorted) {
    int count = sorted.length;
    if (count > STUDENT.length) {
      return sorted[(int) Math.ceil(9.0 * (count + 1) / 10) - 1];
    }
    double squared = Arrays.stream(sorted).map(off -> off * off).sum();
    return count == 0 ? RegressionTarget.BASELINE_MARGIN : STUDENT[count - 1] * Math.sqrt(squared / count);
  }
}
