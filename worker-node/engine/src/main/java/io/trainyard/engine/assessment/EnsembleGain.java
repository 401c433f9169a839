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
  private static final double MAX_GAIN_OF_ITEM = 0.02;

  /** The share of its error that a mean saves, on public tables and photos. */
  private static final double USUAL_SAVING = 0.05;

  private final FinishedTraining training;
  private final ItemPredictor answers;
  private double gained;
  private double whole;
  private int items;

  private EnsembleGain(FinishedTraining training, ItemPredictor answers) {
    this.training = training;
    this.answers = answers;
  }

  /** The gained accuracy, or the saved share of the error; 0 for one network. */
  static double of(FinishedTraining training, ItemPredictor answers, List<ScoredPrediction> heldOut)
      throws IOException {
    if (!training.hasFolds()) {
      return 0;
    }
    if (training.job().trainsOnTestSplit()) {
      boolean share = training.job().layout().target().metric().isShare();
      return USUAL_SAVING * (share ? SampleMean.errorOf(heldOut).value() : 1);
    }
    EnsembleGain gain = new EnsembleGain(training, answers);
    long affordable = training.forwardPassBudget() / 8 / training.model().networks().size();
    new AssessmentItemReader(training)
        .readFirst(Split.TEST, Math.max(MIN_ITEMS, Math.min(MAX_ITEMS, affordable)), gain::add);
    return gain.whole > 0
        ? Math.max(0, Math.min(MAX_GAIN_OF_ITEM * gain.items, gain.gained / gain.whole))
        : 0;
  }

  private void add(List<AssessmentItemReader.Item> batch) {
    List<List<float[]>> members =
        training.model().networks().stream()
            .map(network -> answers.predict(List.of(network), batch))
            .toList();
    for (int i = 0; i < batch.size(); i++) {
      int at = i;
      add(batch.get(i), members.stream().map(outputs -> outputs.get(at)).toList());
    }
  }

  private void add(AssessmentItemReader.Item item, List<float[]> members) {
    Scorer.Gain gain = training.scorer().ensembleGain(item.position(), item.label(), members);
    gained += gain.improvement();
    whole += gain.scale();
    items++;
  }
}
