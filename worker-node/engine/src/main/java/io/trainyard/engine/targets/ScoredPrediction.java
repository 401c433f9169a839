package io.trainyard.engine.targets;

import java.util.List;

/** An answer beside the label of its item, as a {@link Scorer} makes it. */
public interface ScoredPrediction {

  ItemPosition position();

  /** 0 for a right answer; at most 1, or the distance from the true number. */
  double error();

  /** The label as the index of its class, the indices of its tags, or its number. */
  List<Double> labelValues();

  /** The answer in the same form. */
  List<Double> predictedValues();

  /** With the calibrated probabilities of the predicted and of the actual class. */
  record ClassPrediction(ItemPosition position, int actual, int predicted, float ofPredicted, float ofActual)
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

  /** The residual is the error on the scale that the network learned, which may be logarithmic. */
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
