package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.extension.detection.score.MeanAveragePrecision;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import java.util.Arrays;
import java.util.List;

/** Measures the loss and the mAP50 of a detector. It is not thread-safe. */
final class DetectionEvaluator implements Evaluator {
  private final DetectionTarget target;
  private final MeanAveragePrecision precision;
  private double lossSum;
  private long items;

  DetectionEvaluator(DetectionTarget target) {
    this.target = target;
    this.precision = new MeanAveragePrecision(target.grid().classes());
  }

  @Override
  public void add(Batch batch, float[] outputs) {
    addBoxes(batch, outputs, PredictedObjects.MIN_THRESHOLD);
    int size = target.outputSize();
    for (int item = 0; item < batch.items(); item++) {
      lossSum +=
          target.lossAndGradient(
              batch, item, 1, Arrays.copyOfRange(outputs, item * size, (item + 1) * size));
    }
  }

  /** Adds the outputs to the mAP without computing their loss. */
  void addBoxes(Batch batch, float[] outputs, double minProbability) {
    for (int item = 0; item < batch.items(); item++) {
      precision.add(
          PictureBoxes.ofLabel(batch.labelOf(item)),
          BoxDecoder.decode(target.grid(), outputs, item * target.outputSize(), minProbability));
    }
    items += batch.items();
  }

  @Override
  public EvaluationResult result() {
    return new EvaluationResult(
        items,
        ScoreMetric.MAP50.of(precision.map50()),
        items == 0 ? 0 : lossSum / items,
        List.of(),
        null,
        null);
  }
}
