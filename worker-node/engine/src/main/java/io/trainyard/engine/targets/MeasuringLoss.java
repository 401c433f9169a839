package io.trainyard.engine.targets;

import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.lossfunctions.impl.LossMCXENT;

/**
 * The cross-entropy, which also measures the accuracy of some batches. The network has computed
 * their answers anyway, so this needs no second pass. Not thread-safe.
 */
@SuppressWarnings("overrides") // DL4J's own
public final class MeasuringLoss extends LossMCXENT {
  private static final long serialVersionUID = 1L;

  /** Small data has few batches. */
  private static final int FIRST_BATCHES = 50;

  private static final int INTERVAL = 10;

  private long batches;
  private double accuracy = Double.NaN;

  public MeasuringLoss(@Nullable INDArray classWeights) {
    super(classWeights);
  }

  /** The accuracy of the last measured batch, 0 to 1; NaN before the first. */
  public double accuracy() {
    return accuracy;
  }

  @Override
  public double computeScore(
      INDArray labels,
      INDArray preOutput,
      IActivation activation,
      @Nullable INDArray mask,
      boolean average) {
    if (batches++ < FIRST_BATCHES || batches % INTERVAL == 0) {
      long[] predicted = Nd4j.argMax(preOutput, 1).toLongVector();
      long[] actual = Nd4j.argMax(labels, 1).toLongVector();
      int correct = 0;
      for (int i = 0; i < actual.length; i++) {
        correct += predicted[i] == actual[i] ? 1 : 0;
      }
      accuracy = (double) correct / actual.length;
    }
    return super.computeScore(labels, preOutput, activation, mask, average);
  }
}
