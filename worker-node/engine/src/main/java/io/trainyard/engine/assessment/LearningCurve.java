package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.Scorer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates how much a model gains from doubling its data. Training the network again would take
 * too long, so a nearest-neighbour model stands in for it.
 */
final class LearningCurve {

  private static final int MIN_ITEMS = 30;
  private static final int MAX_ITEMS = 400;
  private static final int NEIGHBOURS = 10;

  private LearningCurve() {}

  /**
   * Returns the fraction of the error that the second half of the data removes. It is 0 if the
   * reduction is not significant, or would take too long to measure.
   */
  static double errorReduction(FinishedTraining training) throws IOException {
    AssessmentItemReader reader = new AssessmentItemReader(training);
    long affordable = training.distanceBudget() / reader.itemSize() / training.trainedItemCount();
    List<AssessmentItemReader.Item> items = new ArrayList<>();
    reader.readFirst(
        Split.TRAINING,
        Math.min(affordable, Math.min(MAX_ITEMS, reader.maxItemsInMemory())),
        items::addAll);
    Scorer scorer = training.scorer();
    List<double[]> errors =
        NearestNeighbours.of(training, items, NEIGHBOURS).stream()
            .filter(neighbours -> neighbours.nearest().size() == NEIGHBOURS)
            .map(neighbours -> errors(neighbours, scorer))
            .toList();
    SampleMean reduction =
        SampleMean.of(
            errors.stream()
                .mapToDouble(itemErrors -> errorWithHalfTheData(itemErrors) - itemErrors[0]));
    return errors.size() >= MIN_ITEMS && reduction.isSignificantlyPositive()
        ? reduction.value()
            / SampleMean.of(errors.stream().mapToDouble(LearningCurve::errorWithHalfTheData))
                .value()
        : 0;
  }

  /** Returns the error of predicting the label of each neighbour. */
  private static double[] errors(NearestNeighbours neighbours, Scorer scorer) {
    double[] label = neighbours.item().label();
    return neighbours.nearest().stream()
        .mapToDouble(other -> scorer.labelDistance(label, other.label()))
        .toArray();
  }

  /** In a random half of the data, the k-th neighbour is the nearest with probability 1 / 2^k. */
  private static double errorWithHalfTheData(double[] errors) {
    double expected = errors[errors.length - 1];
    for (int k = errors.length - 2; k >= 0; k--) {
      expected = (errors[k] + expected) / 2;
    }
    return expected;
  }
}
