package io.trainyard.engine.targets;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.vectors.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.lossfunctions.ILossFunction;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;
import org.nd4j.linalg.lossfunctions.impl.LossMCXENT;

/**
 * Single-label classification: the outputs are a softmax over the classes, and the loss is the
 * {@link CrossEntropyLoss}.
 *
 * @param labelSmoothing the fraction of each target that is spread evenly over all classes; it
 *     applies to training, but not to evaluation
 */
public record ClassificationTarget(int classCount, float labelSmoothing) implements ItemTarget {

  @Override
  public int outputSize() {
    return classCount;
  }

  @Override
  public ScoreMetric metric() {
    return ScoreMetric.ACCURACY;
  }

  @Override
  public double baselineLoss() {
    return Math.log(classCount);
  }

  @Override
  public Optional<String> onnxActivation() {
    return Optional.of("Softmax");
  }

  @Override
  public OutputLayer.Builder outputLayer() {
    return new OutputLayer.Builder(LossFunction.MCXENT)
        .nOut(classCount)
        .weightInit(WeightInit.XAVIER)
        .activation(Activation.SOFTMAX);
  }

  @Override
  public void encodeTargets(Batch batch, float[] targets) {
    Arrays.fill(targets, 0, batch.items() * classCount, labelSmoothing / classCount);
    for (int item = 0; item < batch.items(); item++) {
      targets[item * classCount + batch.classOf(item)] += 1 - labelSmoothing;
    }
  }

  @Override
  public Optional<ILossFunction> weightedLoss(float[] classWeights) {
    return Optional.of(new LossMCXENT(Nd4j.createFromArray(classWeights)));
  }

  @Override
  public Target withoutSmoothing() {
    return new ClassificationTarget(classCount, 0);
  }

  @Override
  public void activate(float[] logits, int offset) {
    CrossEntropyLoss.softmax(logits, offset, classCount);
  }

  @Override
  public double lossAndGradient(Batch batch, int item, float weight, float[] probabilities) {
    return CrossEntropyLoss.lossAndGradient(
        probabilities, classCount, batch.classOf(item), labelSmoothing, weight);
  }

  @Override
  public Score score(Batch batch, float[] outputs) {
    int correct = 0;
    for (int item = 0; item < batch.items(); item++) {
      correct += mostProbable(outputs, item * classCount) == batch.classOf(item) ? 1 : 0;
    }
    return metric().of((double) correct / batch.items());
  }

  @Override
  public Evaluator newEvaluator() {
    return new ClassificationEvaluator(this);
  }

  @Override
  public int[] strata(int items, IntFunction<double[]> labelOf) {
    return IntStream.range(0, items).map(item -> (int) labelOf.apply(item)[0]).toArray();
  }

  @Override
  public Calibration calibrate(List<HeldOutPrediction> heldOut) {
    return Calibration.of(TemperatureScaling.fit(heldOut), null, null);
  }

  @Override
  public Calibration calibrateEnsemble(
      List<HeldOutPrediction> outOfFold, EnsemblePredictions ensemble) {
    return Calibration.of(
        TemperatureScaling.fitEnsemble(TemperatureScaling.fit(outOfFold), ensemble), null, null);
  }

  @Override
  public Scorer scorer(List<String> classNames, Calibration calibration) {
    return new ClassificationScorer(classNames, calibration::apply);
  }

  @Override
  public double evidence(float[] outputs, int output, double margin) {
    // The sum of the others is still exact when the probability has been rounded to 1.
    double others =
        IntStream.range(0, outputs.length)
            .filter(i -> i != output)
            .mapToDouble(i -> outputs[i])
            .sum();
    return Math.log(
        Math.max(outputs[output], TemperatureScaling.MIN_PROBABILITY)
            / Math.max(others, TemperatureScaling.MIN_PROBABILITY));
  }

  int mostProbable(float[] outputs, int offset) {
    return Vectors.argMax(outputs, offset, classCount);
  }
}
