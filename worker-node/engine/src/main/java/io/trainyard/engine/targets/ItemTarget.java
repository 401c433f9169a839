package io.trainyard.engine.targets;

import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.conf.layers.OutputLayer;

/**
 * A task whose dense output layer gives each item one prediction, which can be scored by itself,
 * averaged with those of other networks, and explained.
 */
public interface ItemTarget extends Target {
  @Override
  default Optional<ItemTarget> perItem() {
    return Optional.of(this);
  }

  /** Returns DL4J's output layer with its activation and loss. */
  OutputLayer.Builder outputLayer();

  /** Returns whether strata with neighbouring numbers are similar, as the ranks of a number are. */
  default boolean hasOrderedStrata() {
    return false;
  }

  /** Fits a calibration for the mean of several networks from their out-of-fold predictions. */
  Calibration calibrateEnsemble(List<HeldOutPrediction> outOfFold, EnsemblePredictions ensemble);

  /** Returns the scorer for a model with this calibration. */
  Scorer scorer(List<String> classNames, Calibration calibration);

  /**
   * Returns an output as users see it: a probability, or a number in the unit of its label.
   *
   * @param margin see {@link EvaluationResult#margin()}
   */
  default double value(float[] outputs, int output, double margin) {
    return outputs[output];
  }

  /**
   * Returns how strongly the outputs speak for one of them. Probabilities would hide all changes of
   * a confident model, so classes and tags have log-odds.
   */
  double evidence(float[] outputs, int output, double margin);
}
