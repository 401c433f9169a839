package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.SampleMean;
import java.io.IOException;
import java.util.List;

/**
 * How much better the mean of the folds' networks is than one of them, measured on test items,
 * which none of them has learned. Without such items, a usual gain stands in.
 */
final class EnsembleGain {

  private static final int MIN_ITEMS = 50;
  private static final int MAX_ITEMS = 500;

  /** A handful of test items can show any gain by chance. */
  private static final double MAX_GAIN_PER_ITEM = 0.02;

  /** The share of its error that a mean saves, on public tables and photos. */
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

  /** The gained accuracy, or the saved share of the error; 0 for one network. */
  static double of(FinishedTraining training, ItemPredictor predictor, List<ScoredPrediction> heldOut)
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
