package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.data.split.Groups;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/** A number. The answer is its standardised target, and the loss the squared error of that. */
public record Numbers(NumberLabel label) implements Target {
  /** Holds nine in ten normally distributed targets; for a network that was not validated. */
  public static final double GUESSING_MARGIN = 1.645;

  /** Nine in ten normally distributed errors are within so many times their mean size. */
  private static final double MARGIN_OF_SPREAD = 2.06;

  private static final double SMALLEST_SHARE = 0.9;

  @Override
  public int outputs() {
    return 1;
  }

  @Override
  public ScoreMetric metric() {
    return ScoreMetric.ERROR;
  }

  @Override
  public double guessingLoss() {
    return 1;
  }

  /** Without weights, the first answer is the mean, however large the inputs are. */
  @Override
  public OutputLayer.Builder outputLayer() {
    return new OutputLayer.Builder(LossFunction.MSE)
        .nOut(1)
        .weightInit(WeightInit.ZERO)
        .activation(Activation.IDENTITY);
  }

  @Override
  public void encode(Batch batch, float[] answers) {
    for (int item = 0; item < batch.items(); item++) {
      answers[item] = target(batch, item);
    }
  }

  @Override
  public void activate(float[] sums, int from) {
    // The sum is the answer.
  }

  @Override
  public double lossAndError(Batch batch, int item, float weight, float[] answer) {
    double off = answer[0] - target(batch, item);
    answer[0] = (float) (2 * weight * off);
    return weight * off * off;
  }

  @Override
  public Score score(Batch batch, float[] answers) {
    double sum = 0;
    for (int item = 0; item < batch.items(); item++) {
      sum += Math.abs(label.targets().valueOf(answers[item]) - actual(batch, item));
    }
    return metric().of(sum / batch.items());
  }

  @Override
  public Evaluator newEvaluator() {
    return new NumberEvaluator(this);
  }

  @Override
  public int classes() {
    return 0;
  }

  @Override
  public int[] strata(int items, IntFunction<double[]> labelOf) {
    return Groups.ranks(
        IntStream.range(0, items).mapToDouble(item -> labelOf.apply(item)[0]).toArray());
  }

  @Override
  public boolean hasOrderedStrata() {
    return true;
  }

  @Override
  public Calibration calibrate(List<HeldOutAnswer> heldOut) {
    return new Calibration(null, evaluate(heldOut).margin(), null);
  }

  /**
   * The squared error of one network is that of the mean plus their squared spread. That is exact
   * only for averages, so the margin shrinks by a tenth at most.
   */
  @Override
  public Calibration calibrateMean(List<HeldOutAnswer> single, EnsembleAnswers ensemble) {
    double ofOne = Objects.requireNonNull(evaluate(single).margin());
    double spread = MARGIN_OF_SPREAD * ensemble.spread();
    double squared = ofOne * ofOne - spread * spread;
    double least = SMALLEST_SHARE * ofOne;
    return new Calibration(null, squared > Math.pow(least, 2) ? Math.sqrt(squared) : least, null);
  }

  @Override
  public Judge judge(List<String> names, Calibration calibration) {
    return new NumberJudge(label);
  }

  /**
   * Turns an answer into the unit of the label.
   *
   * @param margin see {@link EvaluationResult#margin()}
   */
  public PredictedNumber prediction(float answer, double margin) {
    NumberLabel.Targets targets = label.targets();
    double centre = limited(answer);
    return new PredictedNumber(
        targets.valueOf(centre),
        targets.valueOf(centre - margin),
        targets.valueOf(centre + margin));
  }

  double limited(float answer) {
    return Math.max(label.targets().least(), Math.min(label.targets().most(), answer));
  }

  double actual(Batch batch, int item) {
    return batch.labels()[item];
  }

  private float target(Batch batch, int item) {
    return (float) label.targets().targetOf(actual(batch, item));
  }
}
