package io.trainyard.engine.targets;

import java.util.function.DoubleBinaryOperator;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.lossfunctions.impl.LossL2;

/**
 * Adapts {@link TweedieLoss} for training with DL4J's own layers. It must never be written to a
 * model file, because plain DL4J could not load that file.
 */
public final class Dl4jTweedieLoss extends LossL2 {
  private final TweedieLoss deviance;

  public Dl4jTweedieLoss(TweedieLoss deviance) {
    this.deviance = deviance;
  }

  @Override
  protected INDArray scoreArray(
      INDArray labels, INDArray outputs, IActivation identity, INDArray mask) {
    return mapItems(outputs, labels, deviance::loss);
  }

  @Override
  public INDArray computeGradient(
      INDArray labels, INDArray outputs, IActivation identity, INDArray mask) {
    return mapItems(outputs, labels, deviance::gradient);
  }

  private static INDArray mapItems(
      INDArray outputs, INDArray labels, DoubleBinaryOperator function) {
    float[] values = new float[outputs.rows()];
    for (int item = 0; item < values.length; item++) {
      values[item] =
          (float) function.applyAsDouble(outputs.getDouble(item, 0), labels.getDouble(item, 0));
    }
    return Nd4j.createFromArray(values).reshape(values.length, 1);
  }
}
