package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.io.IOException;
import java.util.List;

/**
 * Measures how much better the mean of the folds' networks is than a single one, on test items that
 * none of them was trained on. Without such items, it assumes a typical gain.
 */
final class EnsembleGain {

  private static final int MIN_ITEMS = 50;
  private static final int MAX_ITEMS = 500;

  /**
   * The gain is limited by the number of items, because a few items can show any gain by chance.
   */
  private static final double MAX_GAIN_PER_ITEM = 0.02;

  /** The fraction of the error that averaging removes, as measured on public tables and photos. */
  private static final double TYPICAL_ERROR_REDUCTION = 0.05;

  private final FinishedTraining training;
  private final ItemPredictor predictor;
  private double improvement;
  private double scale;
  private int items;

  private EnsembleGain(FinishedTraining training, ItemPredictor predictor) {
    this.training = training;
    this.predictor = predictor;
  }

  /**
   * Returns the gain in accuracy or F1, or the fraction of a regression's error that is removed. It
   * is 0 for a single network.
   */
  static double of(
      FinishedTraining training, ItemPredictor predictor, List<ScoredPrediction> heldOut)
      throws IOException {
    if (!training.hasFolds()) {
      return 0;
    }
    if (training.job().trainsOnTestSplit()) {
      boolean isFraction = training.job().layout().target().metric().isShare();
      return TYPICAL_ERROR_REDUCTION * (isFraction ? SampleMean.errorOf(heldOut).value() : 1);
    }
    EnsembleGain gain = new EnsembleGain(training, predictor);
    long affordable = training.forwardPassBudget() / 8 / training.model().networks().size();
    new AssessmentItemReader(training)
        .readFirst(Split.TEST, Math.max(MIN_ITEMS, Math.min(MAX_ITEMS, affordable)), gain::add);
    return gain.scale > 0
        ? Math.max(0, Math.min(MAX_GAIN_PER_ITEM * gain.items, gain.improvement / gain.scale))
        : 0;
  }

  private void add(List<AssessmentItemReader.Item> batch) {
    List<List<float[]>> memberOutputs =
        training.model().networks().stream()
            .map(network -> predictor.predict(List.of(network), batch))
            .toList();
    for (int i = 0; i < batch.size(); i++) {
      int index = i;
      add(batch.get(i), memberOutputs.stream().map(outputs -> outputs.get(index)).toList());
    }
  }

  private void add(AssessmentItemReader.Item item, List<float[]> memberOutputs) {
    Scorer.Gain gain = training.scorer().ensembleGain(item.position(), item.label(), memberOutputs);
    improvement += gain.improvement();
    scale += gain.scale();
    items++;
  }
}
