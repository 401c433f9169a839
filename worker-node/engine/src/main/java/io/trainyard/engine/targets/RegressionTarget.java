package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.Split;
import io.trainyard.data.split.Groups;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.lossfunctions.ILossFunction;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/**
 * Regression: the network has one linear output, whose scale the loss decides.
 *
 * @param biasCorrected whether calibration shifts the outputs so that the held-out predictions add
 *     up to the total of their labels
 */
public record RegressionTarget(NumberLabel label, RegressionLoss loss, boolean biasCorrected)
    implements ItemTarget {
  /** The margin of a network that was not validated. It covers 90 % of standard normal targets. */
  public static final double BASELINE_MARGIN = 1.645;

  /** For normal errors, the 90 % margin is this many times the mean absolute error. */
  private static final double MARGIN_PER_MEAN_ERROR = 2.06;

  private static final double MIN_ENSEMBLE_MARGIN_FRACTION = 0.9;

  /** Chooses the loss for a value of the hyperparameter {@code answer}. */
  public static RegressionTarget of(NumberLabel label, String predictionType) {
    boolean expected = predictionType.equals(Sums.EXPECTED);
    return expected && TweedieLoss.suits(label)
        ? new RegressionTarget(label, TweedieLoss.of(label), true)
        : new RegressionTarget(label, new SquaredErrorLoss(label.targets()), expected);
  }

  @Override
  public Optional<TweedieLoss> deviance() {
    return loss instanceof TweedieLoss tweedie ? Optional.of(tweedie) : Optional.empty();
  }

  /**
   * Returns whether predictions are expected, typical or mean values, as {@link Sums#answer} does.
   */
  public String predictionType() {
    if (deviance().isPresent()) {
      return Sums.EXPECTED;
    }
    return TweedieLoss.suits(label) ? Sums.TYPICAL : Sums.MEAN;
  }

  @Override
  public Optional<ILossFunction> dl4jLoss() {
    return deviance().map(Dl4jTweedieLoss::new);
  }

  @Override
  public int outputSize() {
    return 1;
  }

  @Override
  public ScoreMetric metric() {
    return ScoreMetric.ERROR;
  }

  @Override
  public double baselineLoss() {
    return loss.baselineLoss();
  }

  /** The weights start at zero, so that the first prediction is the mean for any input. */
  @Override
  public OutputLayer.Builder outputLayer() {
    return new OutputLayer.Builder(LossFunction.MSE)
        .nOut(1)
        .weightInit(WeightInit.ZERO)
        .activation(Activation.IDENTITY);
  }

  @Override
  public void encodeTargets(Batch batch, float[] targets) {
    for (int item = 0; item < batch.items(); item++) {
      targets[item] = encodedLabel(batch, item);
    }
  }

  @Override
  public void activate(float[] outputs, int offset) {
    // The activation is the identity.
  }

  @Override
  public double lossAndGradient(Batch batch, int item, float weight, float[] outputs) {
    float target = encodedLabel(batch, item);
    double itemLoss = loss.loss(outputs[0], target);
    outputs[0] = (float) (weight * loss.gradient(outputs[0], target));
    return weight * itemLoss;
  }

  @Override
  public Score score(Batch batch, float[] outputs) {
    double absoluteErrorSum = 0;
    for (int item = 0; item < batch.items(); item++) {
      absoluteErrorSum += Math.abs(loss.scaling().valueOf(outputs[item]) - actual(batch, item));
    }
    return metric().of(absoluteErrorSum / batch.items());
  }

  @Override
  public Evaluator newEvaluator() {
    return new RegressionEvaluator(this);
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
  public Calibration calibrate(List<HeldOutPrediction> heldOut) {
    Double shift = biasCorrected ? loss.biasCorrection(heldOut) : null;
    return new Calibration(
        null,
        evaluate(new Calibration(null, null, null, shift, null).apply(heldOut)).margin(),
        null,
        shift,
        null);
  }

  @Override
  public EvaluationResult calibratedTestResult(
      EvaluationResult test, List<HeldOutPrediction> heldOut, Calibration calibration) {
    List<HeldOutPrediction> tested =
        heldOut.stream().filter(item -> item.split() == Split.TEST).toList();
    return calibration.shift() == null || tested.isEmpty()
        ? test
        : evaluate(calibration.apply(tested));
  }

  /**
   * Shrinks the margin of a single network, whose squared error is that of the ensemble plus the
   * variance between the networks. That holds only on average, so the margin shrinks by at most a
   * tenth.
   */
  @Override
  public Calibration calibrateEnsemble(
      List<HeldOutPrediction> outOfFold, EnsemblePredictions ensemble) {
    if (biasCorrected) {
      return calibrate(outOfFold);
    }
    double singleMargin = Objects.requireNonNull(evaluate(outOfFold).margin());
    double spread = MARGIN_PER_MEAN_ERROR * ensemble.spread();
    double squaredMargin = singleMargin * singleMargin - spread * spread;
    double minMargin = MIN_ENSEMBLE_MARGIN_FRACTION * singleMargin;
    return Calibration.of(
        null, squaredMargin > Math.pow(minMargin, 2) ? Math.sqrt(squaredMargin) : minMargin, null);
  }

  @Override
  public Scorer scorer(List<String> classNames, Calibration calibration) {
    return new RegressionScorer(this, calibration);
  }

  /**
   * Turns an output into a value with its prediction interval, in the unit of the label.
   *
   * @param margin see {@link EvaluationResult#margin()}
   */
  public PredictedNumber prediction(float output, double margin) {
    return new PredictedNumber(
        valueAt(output, 0), valueAt(output, -margin), valueAt(output, margin));
  }

  @Override
  public double value(float[] outputs, int output, double margin) {
    return valueAt(outputs[0], 0);
  }

  @Override
  public double evidence(float[] outputs, int output, double margin) {
    return outputs[0] / Math.max(margin, Math.ulp(1f));
  }

  private double valueAt(float output, double margin) {
    RegressionLoss.IntervalBound bound = loss.intervalBound(margin);
    return bound.factor() * loss.scaling().valueOf(loss.clipOutput(output) + bound.shift());
  }

  double actual(Batch batch, int item) {
    return batch.labels()[item];
  }

  private float encodedLabel(Batch batch, int item) {
    return (float) loss.encode(actual(batch, item));
  }
}
