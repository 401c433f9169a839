package io.trainyard.engine.targets;

import java.util.List;

/** A prediction together with the label of its item, as a {@link Scorer} creates it. */
public interface ScoredPrediction {

  ItemPosition position();

  /**
   * Returns 0 for a correct prediction. A wrong one has at most 1 for classes and tags, and its
   * absolute error for a regression.
   */
  double error();

  /** Returns the label as the index of its class, the indices of its tags, or its number. */
  List<Double> labelValues();

  /** Returns the prediction in the form of {@link #labelValues}. */
  List<Double> predictedValues();

  /**
   * The prediction of a classifier. It is stored as JSON under these names.
   *
   * @param ofPredicted the calibrated probability of the predicted class
   * @param ofActual the calibrated probability of the actual class
   */
  record ClassPrediction(
      ItemPosition position, int actual, int predicted, float ofPredicted, float ofActual)
      implements ScoredPrediction {

    @Override
    public double error() {
      return actual == predicted ? 0 : 1;
    }

    @Override
    public List<Double> labelValues() {
      return List.of((double) actual);
    }

    @Override
    public List<Double> predictedValues() {
      return List.of((double) predicted);
    }
  }

  /**
   * The prediction of a regressor, in the unit of the label.
   *
   * @param residual the absolute error on the scale of the loss, which may be logarithmic
   */
  record NumberPrediction(ItemPosition position, double actual, double predicted, double residual)
      implements ScoredPrediction {

    @Override
    public double error() {
      return Math.abs(predicted - actual);
    }

    @Override
    public List<Double> labelValues() {
      return List.of(actual);
    }

    @Override
    public List<Double> predictedValues() {
      return List.of(predicted);
    }
  }
}
