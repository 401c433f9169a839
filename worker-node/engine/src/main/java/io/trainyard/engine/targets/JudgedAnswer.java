package io.trainyard.engine.targets;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * An answer beside the label of its item. Classes and numbers differ only in here and in their own
 * figures.
 */
public sealed interface JudgedAnswer {

  Position position();

  /** 1 for a wrong class and 0 for the right one, or the distance from the true number. */
  double error();

  /**
   * The answer of a model.
   *
   * @param label the class or number of the item
   * @param outputs of its networks, not calibrated
   */
  static JudgedAnswer of(ModelProvenance model, Position position, double label, float[] outputs) {
    NumberLabel number = NumberLabel.of(model.preparation());
    if (number != null) {
      double predicted = number.targets().valueOf(outputs[0]);
      double residual =
          Math.abs(number.targets().answerFor(predicted) - number.targets().answerFor(label));
      return new OfNumber(position, label, predicted, residual);
    }
    float[] probabilities = model.calibrated(outputs);
    int best = Vectors.argMax(outputs);
    int actual = (int) label;
    return new OfClass(position, actual, best, probabilities[best], probabilities[actual]);
  }

  /** The answers of one kind; all answers of a model have the same. */
  static <T extends JudgedAnswer> List<T> only(Class<T> kind, List<JudgedAnswer> answers) {
    return answers.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** With the calibrated probabilities of the predicted and of the actual class. */
  record OfClass(Position position, int actual, int predicted, float ofPredicted, float ofActual)
      implements JudgedAnswer {

    @Override
    public double error() {
      return actual == predicted ? 0 : 1;
    }
  }

  /** The residual is the error on the scale that the network learned, which may be logarithmic. */
  record OfNumber(Position position, double actual, double predicted, double residual)
      implements JudgedAnswer {

    @Override
    public double error() {
      return Math.abs(predicted - actual);
    }
  }
}
