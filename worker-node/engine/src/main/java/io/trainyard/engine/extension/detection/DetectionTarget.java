package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.assessment.AssessingTarget;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.engine.assessment.FinishedTraining;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.extension.detection.score.BoxThreshold;
import io.trainyard.engine.extension.detection.score.DetectorAssessor;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.nd4j.linalg.lossfunctions.ILossFunction;

/**
 * Object detection: the places of a {@link BoxGrid} learn the boxes of a picture with the {@link
 * DetectionLoss}.
 */
public record DetectionTarget(BoxGrid grid) implements AssessingTarget {
  /** An untrained head has about this loss, most of it from its boxes. */
  private static final double UNTRAINED_LOSS = 2;

  /** With this number, the predictions for 5,000 pictures are kept, in at most 60 MB. */
  private static final int USUAL_BOXES = 64;

  /** The less probable boxes would take much of a training step, and hardly change its mAP. */
  private static final double MIN_PROBABILITY_IN_TRAINING = 0.15;

  /** Returns the target for a map of tokens of the shape (channel, row, column). */
  public static DetectionTarget of(int classes, ItemShape tokens) {
    return new DetectionTarget(new BoxGrid(classes, tokens.length(1), tokens.length(2)));
  }

  @Override
  public int outputSize() {
    return grid.outputSize();
  }

  @Override
  public int predictionSize() {
    return ClassBox.OUTPUT_VALUES * USUAL_BOXES;
  }

  /** Returns the boxes as {@link ClassBox#ofOutputs} reads them. */
  @Override
  public float[] prediction(float[] outputs, int item) {
    return ClassBox.toOutputs(
        BoxDecoder.decode(grid, outputs, item * outputSize(), PredictedObjects.MIN_THRESHOLD));
  }

  @Override
  public ScoreMetric metric() {
    return ScoreMetric.MAP50;
  }

  @Override
  public double baselineLoss() {
    return UNTRAINED_LOSS;
  }

  @Override
  public void encodeTargets(Batch batch, float[] targets) {
    for (int item = 0; item < batch.items(); item++) {
      new BoxAssignment(grid, batch.labelOf(item)).writeTo(targets, item * outputSize());
    }
  }

  @Override
  public void activate(float[] logits, int offset) {
    grid.activate(logits, offset);
  }

  /** The weight is always 1, because boxes allow no class weights. */
  @Override
  public double lossAndGradient(Batch batch, int item, float weight, float[] outputs) {
    float[] targets = new float[outputSize()];
    new BoxAssignment(grid, batch.labelOf(item)).writeTo(targets, 0);
    double weights =
        IntStream.range(0, batch.items())
            .mapToDouble(each -> new BoxAssignment(grid, batch.labelOf(each)).totalWeight())
            .sum();
    return DetectionLoss.withGradient(grid, targets, outputs, weights / batch.items());
  }

  @Override
  public Score score(Batch batch, float[] outputs) {
    DetectionEvaluator evaluator = new DetectionEvaluator(this);
    evaluator.addBoxes(batch, outputs, MIN_PROBABILITY_IN_TRAINING);
    return evaluator.result().score();
  }

  @Override
  public Evaluator newEvaluator() {
    return new DetectionEvaluator(this);
  }

  @Override
  public Calibration calibrate(List<HeldOutPrediction> heldOut) {
    return new Calibration(null, null, null, null, BoxThreshold.fit(heldOut, grid.classes()));
  }

  @Override
  public Optional<Assessor.Result> assess(
      FinishedTraining training, Diagnosis diagnosis, DataChanges changes) throws IOException {
    return new DetectorAssessor(training, diagnosis, changes).assess();
  }

  @Override
  public Optional<ILossFunction> dl4jLoss() {
    return Optional.of(new Dl4jDetectionLoss(grid));
  }
}
