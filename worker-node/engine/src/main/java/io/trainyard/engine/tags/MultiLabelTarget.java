package io.trainyard.engine.tags;

import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.EnsemblePredictions;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemTarget;
import io.trainyard.engine.targets.PlattScaling;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/**
 * Multi-label classification: each tag has a sigmoid output, and the loss is the sum of their
 * {@link BinaryCrossEntropyLoss binary cross-entropies}.
 *
 * @param outputSize the number of tags
 */
public record MultiLabelTarget(int outputSize) implements ItemTarget {

  /** A float cannot be closer to 1. */
  private static final double MIN_PROBABILITY = 6e-8;

  /** Returns the tags whose calibrated probabilities reach their thresholds. */
  public static PredictedTags prediction(
      float[] probabilities, List<String> tagNames, Calibration calibration) {
    List<String> predicted = new ArrayList<>();
    double jointProbability = 1;
    for (int tag = 0; tag < probabilities.length; tag++) {
      boolean has = probabilities[tag] >= calibration.plattScaling(tag).threshold();
      jointProbability *= has ? probabilities[tag] : 1 - probabilities[tag];
      if (has) {
        predicted.add(tagNames.get(tag));
      }
    }
    return new PredictedTags(predicted, jointProbability);
  }

  @Override
  public ScoreMetric metric() {
    return ScoreMetric.F1;
  }

  @Override
  public double baselineLoss() {
    return outputSize * Math.log(2);
  }

  @Override
  public Optional<String> onnxActivation() {
    return Optional.of("Sigmoid");
  }

  @Override
  public OutputLayer.Builder outputLayer() {
    return new OutputLayer.Builder(LossFunction.XENT)
        .nOut(outputSize)
        .weightInit(WeightInit.XAVIER)
        .activation(Activation.SIGMOID);
  }

  @Override
  public void encodeTargets(Batch batch, float[] targets) {
    for (int i = 0; i < batch.items() * outputSize; i++) {
      targets[i] = (float) batch.labels()[i];
    }
  }

  @Override
  public void activate(float[] logits, int offset) {
    for (int i = offset; i < offset + outputSize; i++) {
      logits[i] = (float) PlattScaling.sigmoid(logits[i]);
    }
  }

  @Override
  public double lossAndGradient(Batch batch, int item, float weight, float[] probabilities) {
    double loss = 0;
    for (int tag = 0; tag < outputSize; tag++) {
      double label = batch.labels()[item * outputSize + tag];
      loss += BinaryCrossEntropyLoss.loss(label, probabilities[tag]);
      probabilities[tag] = BinaryCrossEntropyLoss.gradient(label, probabilities[tag], weight);
    }
    return weight * loss;
  }

  @Override
  public Score score(Batch batch, float[] outputs) {
    MultiLabelEvaluator evaluator = new MultiLabelEvaluator(outputSize);
    evaluator.count(batch, outputs);
    return evaluator.result().score();
  }

  @Override
  public Evaluator newEvaluator() {
    return new MultiLabelEvaluator(outputSize);
  }

  /** Stratifies by the rarest tag of each item, because that is the one that a fold could lack. */
  @Override
  public int[] strata(int items, IntFunction<double[]> labelOf) {
    int[] counts = new int[outputSize];
    for (int item = 0; item < items; item++) {
      tagsOf(labelOf.apply(item)).forEach(tag -> counts[tag]++);
    }
    Comparator<Integer> rarest = Comparator.comparingInt(tag -> counts[tag]);
    return IntStream.range(0, items)
        .map(item -> tagsOf(labelOf.apply(item)).boxed().min(rarest).orElse(outputSize))
        .toArray();
  }

  static IntStream tagsOf(double[] label) {
    return IntStream.range(0, label.length).filter(tag -> label[tag] > 0);
  }

  /**
   * Uses test items only if there are no others, because thresholds that were fitted on them would
   * bias the estimate.
   */
  @Override
  public Calibration calibrate(List<HeldOutPrediction> heldOut) {
    List<HeldOutPrediction> notTested =
        heldOut.stream().filter(item -> item.split() != Split.TEST).toList();
    return Calibration.of(
        null, null, MultiLabelCalibrator.fit(notTested.isEmpty() ? heldOut : notTested));
  }

  @Override
  public boolean calibrationChangesScore() {
    return true;
  }

  @Override
  public Calibration calibrateEnsemble(
      List<HeldOutPrediction> outOfFold, EnsemblePredictions ensemble) {
    return Calibration.of(null, null, MultiLabelCalibrator.fit(outOfFold));
  }

  @Override
  public Scorer scorer(List<String> tagNames, Calibration calibration) {
    return new MultiLabelScorer(tagNames, calibration, item -> calibration);
  }

  @Override
  public double evidence(float[] outputs, int tag, double margin) {
    return Math.log(
        Math.max(outputs[tag], MIN_PROBABILITY) / Math.max(1 - outputs[tag], MIN_PROBABILITY));
  }

  /** Computes the micro F1 at the fitted thresholds. */
  @Override
  public EvaluationResult calibratedTestResult(
      EvaluationResult test, List<HeldOutPrediction> heldOut, Calibration calibration) {
    Scorer scorer = scorer(Collections.nCopies(outputSize, ""), calibration);
    List<ScoredPrediction> predictions =
        scorer.scoreAll(heldOut.stream().filter(item -> item.split() == Split.TEST).toList());
    return predictions.isEmpty()
        ? test
        : new EvaluationResult(
            test.items(),
            scorer.estimate(predictions, predictions.size()).score(),
            test.loss(),
            test.confusion(),
            null,
            null);
  }
}
